// The Status page for operators. It shows problems first, then the receivers, the server and the configuration.

import { t } from '@lingui/core/macro'
import card from '../../components/card/card.module.css'
import { PageTitle } from '../../components/frame/page-title.tsx'
import { ConfigSection } from './config-section.tsx'
import { FailureCards } from './deliveries/failure-cards.tsx'
import { DeliveryPoliciesSection } from './delivery-policies-section.tsx'
import { HeartbeatsSection } from './heartbeats-section.tsx'
import { PartsSection } from './parts-section.tsx'
import { Problems } from './problems.tsx'
import { ReceiversSection } from './receivers-section.tsx'
import { ServerSection } from './server-section.tsx'
import classes from './status-page.module.css'

export function StatusPage() {
  return (
    <div className={card.ground}>
      <PageTitle isHidden>{t`Status`}</PageTitle>
      <Problems />
      <FailureCards />
      <div className={classes.columns}>
        <ReceiversSection />
        <div>
          <ServerSection />
          <DeliveryPoliciesSection />
          <HeartbeatsSection />
        </div>
      </div>
      <PartsSection />
      <ConfigSection />
    </div>
  )
}
