// Entry point of the web page: creates the services and renders the router.

// This import must be the first, because other modules use the polyfills while they load.
import './loading/polyfills.ts'
import './theme/tokens.css'
import './theme/base.css'
import { QueryClientProvider } from '@tanstack/react-query'
import { RouterProvider } from '@tanstack/react-router'
import { StrictMode } from 'react'
import { I18nProvider } from 'react-aria-components'
import { createRoot } from 'react-dom/client'
import { prefetchGroups } from './api/queries.ts'
import { guardDoubleClicks } from './components/button/double-click-guard.ts'
import { language } from './i18n/language.ts'
import { createPageRouter } from './router.tsx'
import { createServices, ServicesProvider } from './services.tsx'
import { applyTheme } from './theme/theme.ts'

const services = createServices(new URL('.', location.href))
// Vite emits this event for every dynamic import that fails.
addEventListener('vite:preloadError', () => services.isPartMissing.set(true))
addEventListener('storage', () => services.settings.refresh())
guardDoubleClicks()
prefetchGroups(services)
const router = createPageRouter()
applyTheme(services.settings.theme)
document.documentElement.lang = language

const root = document.querySelector('#root')
if (root === null) throw new Error('the page has no #root')
createRoot(root).render(
  <StrictMode>
    {/* Without this locale, React Aria would use the text direction of the browser's language. */}
    <I18nProvider locale={language}>
      <QueryClientProvider client={services.queries}>
        <ServicesProvider services={services}>
          <RouterProvider router={router} />
        </ServicesProvider>
      </QueryClientProvider>
    </I18nProvider>
  </StrictMode>,
)
