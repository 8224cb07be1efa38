// The rules that need types are in .oxlintrc.json, because Oxlint gets its types from the native compiler, which is much faster.
import compat from 'eslint-plugin-compat';
import regexp from 'eslint-plugin-regexp';
import svelte from 'eslint-plugin-svelte';
import tseslint from 'typescript-eslint';
import oxlint from './.oxlintrc.json' with { type: 'json' };

// APIs that would make the simulation nondeterministic. Each message names the replacement.
const outsideWorld = [
	{ object: 'Math', property: 'random', message: 'Take dice from the sim: rng.fork(name).' },
	{ object: 'Date', property: 'now', message: 'Take the time from the sim: sim.now or sim.wallMs.' },
	{ object: 'performance', property: 'now', message: 'Take the time from the sim: sim.now.' }
];

// Oxlint's rules, for `FULL=1 npm run lint`. ESLint can't infer the types of loop variables in templates, so `no-unsafe-*` stays off.
const componentsWithTypes = {
	languageOptions: { parserOptions: { project: './src/tsconfig.json' } },
	rules: Object.fromEntries(
		Object.entries(oxlint.rules)
			.filter(([name]) => !/no-unsafe-(?!enum|unary)/.test(name))
			.map(([name, setting]) => [name.replace('typescript/', '@typescript-eslint/'), setting])
	)
};

export default tseslint.config(
	{
		ignores: [
			'versions/',
			'dist/',
			'lib/',
			'node_modules/',
			'test/output/',
			'test/stored/*/',
			'**/*.cjs',
			'eslint.config.js'
		]
	},
	...tseslint.configs.recommended,
	...svelte.configs.recommended.map((config) => ({ files: ['**/*.svelte', '**/*.svelte.ts'], ...config })),
	{
		rules: {
			'@typescript-eslint/no-unused-vars': [
				'error',
				{ argsIgnorePattern: '^_', varsIgnorePattern: '^_', ignoreRestSiblings: true }
			],
			'@typescript-eslint/consistent-type-imports': 'error',
			// Simulated processes must be generators, even if they never yield.
			'require-yield': 'off',
			// There are no arrow generators, so a generator nested in a method needs an alias for `this`.
			'@typescript-eslint/no-this-alias': 'off'
		}
	},
	{
		files: ['**/*.svelte', '**/*.svelte.ts'],
		rules: {
			// Lesson HTML is safe: it's rendered from Markdown with raw HTML disabled and links checked (core/lesson/parse/parse.ts).
			'svelte/no-at-html-tags': 'off',
			// Maps that are local to one computation don't need to be reactive.
			'svelte/prefer-svelte-reactivity': 'off',
			'svelte/no-useless-mustaches': 'off'
		}
	},
	{ files: ['**/*.svelte.ts'], languageOptions: { parser: tseslint.parser } },
	{
		files: ['**/*.svelte'],
		languageOptions: { parserOptions: { parser: tseslint.parser, extraFileExtensions: ['.svelte'] } },
		// Oxlint has no types for components. With them, ESLint rebuilds the page's program for each one, which takes minutes.
		extends: [process.env.FULL === '1' ? componentsWithTypes : {}]
	},
	{
		files: ['test/{browser,real/blogs}/**/*.ts'],
		rules: {
			'no-restricted-properties': [
				'error',
				{ property: 'waitForTimeout', message: 'A fixed wait is a race. Wait for a condition, or use page.clock.' }
			]
		}
	},
	{
		// Browser code may only use APIs that the browserslist in package.json supports.
		files: ['src/app/**/*.{ts,svelte}', 'src/{core,classroom,common,post}/**/*.ts'],
		plugins: { compat },
		settings: { lintAllEsApis: true },
		rules: { 'compat/compat': 'error' }
	},
	{
		// main.ts is exempt because it chooses the page to start, and the worker because it has its own lazy modules (core/sim/lazy.ts).
		files: ['src/app/**/*.{ts,svelte}'],
		ignores: ['src/app/main.ts', 'src/app/simulation/worker/**'],
		rules: {
			'no-restricted-syntax': [
				'error',
				{
					selector:
						'ImportExpression:not(NewExpression[callee.name="Lazy"] *, CallExpression[callee.name="screenOnly"] *)',
					message: 'Load it as a Lazy (app/ui/loading/lazy.svelte.ts), which tries again and says if it fails.'
				}
			]
		}
	},
	{
		// Commands, files and pasted text can be megabytes long, so a pattern mustn't take quadratic time. The usual fix for
		// `/x+$/` is `/(?<!x)x+$/`, which only tries each run of `x` once. Otherwise, anchor it or limit its repetitions.
		files: ['src/**/*.{ts,svelte}'],
		// These only search short texts: our own messages, and the start of a line.
		ignores: ['src/app/errors/Message.svelte', 'src/app/xterm/pasted-prompt.ts'],
		plugins: { regexp },
		rules: { 'regexp/no-super-linear-backtracking': 'error', 'regexp/no-super-linear-move': 'error' }
	},
	{
		files: ['src/core/**/*.ts'],
		rules: {
			'no-restricted-properties': ['error', ...outsideWorld],
			'no-restricted-syntax': [
				'error',
				{
					selector: 'NewExpression[callee.name="Date"][arguments.length=0]',
					message: 'Take the time from the sim: new Date(sim.wallMs).'
				},
				{
					selector: 'CatchClause[param=null]',
					message:
						'This would hide bugs. Check the class of the error, or use rethrowBug, unlessFileError or parseJson.'
				},
				{ selector: ':function[async=true]', message: 'The core has processes (generators), no promises.' },
				{ selector: 'AwaitExpression', message: 'The core has processes (generators), no promises.' },
				{
					selector: 'NewExpression[callee.name="Promise"]',
					message: 'The core has processes and Deferred, no promises.'
				}
			]
		}
	}
);
