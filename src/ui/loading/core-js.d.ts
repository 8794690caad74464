// core-js is imported only for its side effects, and ships no types.

declare module 'core-js/stable' {}
