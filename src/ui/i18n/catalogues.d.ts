// The type of a catalogue, which the build compiles to a module.

declare module '*.po' {
  export const messages: import('@lingui/core').Messages
}
