// @ts-check
// Vite's settings for serving `dist`. vite.config.ts would load the compilers and the lessons' parser first.
export default { base: './', preview: { host: '127.0.0.1' } };
