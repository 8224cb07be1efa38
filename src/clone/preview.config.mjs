// @ts-check
// A minimal Vite config for serving `dist`. It starts faster than vite.config.ts, which loads the compilers and the
// lesson parser.
export default { base: './', preview: { host: '127.0.0.1' } };
