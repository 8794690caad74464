// A long list that scrolls with the window, and renders only the visible rows.

import { type ReactVirtualizerOptions, useWindowVirtualizer, type VirtualItem } from '@tanstack/react-virtual'
import { useLayoutEffect, useRef, useState } from 'react'
import { useOverscan } from './use-overscan.ts'

/** Height in pixels of the page's sticky header, which covers rows that scroll below it. */
const headerHeight = 56

type Options = ReactVirtualizerOptions<Window, Element>

/** Spread `listProps` into the list's element, and `rowProps` into that of each of the virtualizer's items. */
export function useWindowList(
  options: Partial<Options> & Required<Pick<Options, 'count' | 'estimateSize' | 'overscan'>>,
) {
  const list = useRef<HTMLDivElement>(null)
  const [listTop, setListTop] = useState(0)
  useLayoutEffect(() => {
    const measure = (): void => setListTop((list.current?.getBoundingClientRect().top ?? 0) + window.scrollY)
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(document.body)
    return () => observer.disconnect()
  }, [])
  const virtualizer = useWindowVirtualizer({
    ...options,
    overscan: useOverscan(options.overscan),
    scrollMargin: listTop,
    scrollPaddingStart: headerHeight + (options.scrollPaddingStart ?? 0),
  })
  return {
    list,
    virtualizer,
    listProps: { ref: list, 'data-virtual-list': true, style: { height: virtualizer.getTotalSize() } },
    rowProps: ({ index, start }: Pick<VirtualItem, 'index' | 'start'>) => ({
      ref: virtualizer.measureElement,
      'data-index': index,
      style: { transform: `translateY(${start - listTop}px)` },
    }),
  }
}
