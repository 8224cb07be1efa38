/** CSS only uses what the browsers in package.json's browserslist have. Prettier takes care of the form. */
export default {
	plugins: ['stylelint-no-unsupported-browser-features'],
	overrides: [{ files: ['**/*.svelte'], customSyntax: 'postcss-html' }],
	// Has a <style> whose text is computed.
	ignoreFiles: ['src/app/course/lesson/print/PrintLesson.svelte'],
	rules: {
		// WebKit ignores this shorthand if it has a style, a colour or a thickness.
		'declaration-property-value-disallowed-list': { 'text-decoration': [/\s/] },
		'plugin/no-unsupported-browser-features': [
			true,
			{
				ignorePartialSupport: true,
				// Missing somewhere, but the page works without them.
				ignore: [
					'css-media-scripting',
					'css-resize',
					'css-scrollbar',
					'css-selection',
					'css-touch-action',
					'css3-cursors',
					'text-size-adjust'
				]
			}
		]
	}
};
