// The import rules that src/README.md summarises. `npm run layers` checks them.
const CORE = {
	sim: [],
	formats: ['sim'],
	template: ['sim', 'formats'],
	raft: [],
	era: ['sim', 'formats'],
	swarm: ['sim', 'formats', 'template', 'raft', 'era'],
	api: ['sim', 'formats', 'era'],
	engine: ['sim', 'formats', 'template', 'swarm', 'api', 'era'],
	images: ['sim', 'formats', 'template', 'api', 'era', 'engine'],
	classic: ['sim', 'formats', 'api', 'era'],
	docker: ['sim', 'formats', 'template', 'api', 'era'],
	shell: ['sim', 'formats'],
	programs: ['sim', 'formats', 'shell'],
	internet: ['sim', 'formats'],
	linux: ['sim', 'formats', 'era', 'api', 'engine', 'shell', 'programs', 'internet'],
	world: [
		'sim',
		'formats',
		'raft',
		'era',
		'swarm',
		'api',
		'engine',
		'images',
		'classic',
		'docker',
		'shell',
		'programs',
		'internet',
		'linux',
		'view'
	],
	view: [],
	locale: [],
	redaction: ['sim', 'formats', 'images', 'programs', 'view'],
	lesson: ['redaction', 'locale', 'sim', 'formats', 'shell', 'linux', 'world', 'api', 'view', 'era', 'docker'],
	sandbox: ['sim', 'world', 'view', 'lesson'],
	grading: ['sim', 'formats', 'world', 'lesson'],
	cleaning: ['sim', 'formats', 'shell', 'view', 'world', 'redaction', 'lesson', 'grading'],
	drill: ['sim', 'formats', 'era', 'api', 'swarm', 'engine', 'images', 'docker', 'view', 'world', 'redaction', 'lesson']
};
const coreRules = Object.entries(CORE).map(([folder, allowed]) => ({
	name: `core/${folder} imports only ${['trace-events', ...allowed].join(', ')}`,
	severity: 'error',
	from: { path: `^src/core/${folder}/` },
	to: {
		path: '^src/',
		pathNot: [`^src/core/(${[folder, ...allowed].join('|')})/`, '^src/core/trace-events\\.ts$']
	}
}));

// The folders of src/app, lowest first (src/app/README.md). Each only imports from those before it.
const APP = [
	'routing',
	'storage',
	'ui',
	'xterm',
	'settings',
	'catalog',
	'simulation',
	'work',
	'state',
	'api',
	'cluster',
	'editor',
	'tools',
	'panes',
	'course',
	'class',
	'essay',
	'errors',
	'playground',
	'page',
	'embed',
	'connect'
];
const appRules = APP.map((folder, index) => ({
	name: `app/${folder} imports only from the folders below it`,
	severity: 'error',
	from: { path: `^src/app/${folder}/` },
	to: { path: '^src/app/', pathNot: `^src/app/(${APP.slice(0, index + 1).join('|')})/` }
}));
// These folders of src/app only group subfolders, which can't form cycles either.
const GROUPS = ['ui', 'simulation', 'work', 'cluster', 'tools', 'panes', 'course', 'page'];

// Maps each top-level folder of src to the other folders that it may import.
const TOP = {
	core: [],
	languages: ['core'],
	common: ['core', 'languages'],
	classroom: ['core', 'languages', 'common'],
	post: ['core', 'languages'],
	app: ['core', 'languages', 'common', 'classroom', 'post'],
	clone: [],
	site: ['core', 'languages', 'common', 'app', 'clone'],
	build: ['core', 'languages', 'app', 'site', 'clone'],
	cli: ['core', 'languages', 'common', 'classroom', 'post', 'site', 'clone']
};
const topRules = Object.entries(TOP).map(([folder, allowed]) => ({
	name: `${folder} imports only ${['itself', ...allowed].join(', ')}`,
	severity: 'error',
	// preview-sources.ts is exempt, because it runs Vite with the build's plugins.
	from: { path: `^src/${folder}/`, pathNot: 'preview-sources\\.ts$' },
	to: { path: '^src/', pathNot: `^src/(${[folder, ...allowed].join('|')})/` }
}));

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
	forbidden: [
		...coreRules,
		...appRules,
		...topRules,
		{
			name: 'everything in app but main.ts is in a layer',
			severity: 'error',
			from: {},
			to: { path: '^src/app/', pathNot: ['^src/app/main\\.ts$', `^src/app/(${APP.join('|')})/`] }
		},
		// Import cycles are allowed within a folder (an interpreter needs them), but not between folders.
		{
			name: 'no cycles between folders',
			severity: 'error',
			from: { path: `^src/(core/[^/]+|app/(?:${GROUPS.join('|')})/[^/]+|app/[^/]+|[^/]+)/` },
			to: { circular: true, via: { pathNot: '^src/$1/' }, viaOnly: { dependencyTypesNot: ['type-only'] } }
		},
		{
			name: 'docker and classic see engines only through api/wire and api/tcp',
			severity: 'error',
			from: { path: '^src/core/(docker|classic)/' },
			to: { path: '^src/core/api/', pathNot: '^src/core/api/(wire|tcp)/' }
		},
		{
			name: 'diagrams draw view models',
			severity: 'error',
			from: { path: '^src/app/cluster/diagrams/' },
			to: {
				path: '^src/core/',
				pathNot: ['^src/core/(view|locale)/', '^src/core/(trace-events|lesson/lesson-types)\\.ts$']
			}
		},
		{ name: 'core is plain', severity: 'error', from: { path: '^src/core/' }, to: { dependencyTypes: ['core'] } },
		{
			name: 'what users run knows no tests',
			severity: 'error',
			// The gallery is exempt, because it's a developer tool that renders test cases.
			from: { path: '^src/', pathNot: ['^src/cli/main\\.ts$', '^src/app/cluster/gallery/'] },
			to: { path: '^test/' }
		},
		{
			name: 'the command line loads test code on demand',
			severity: 'error',
			from: { path: '^src/cli/main\\.ts$' },
			to: { path: '^test/(real|support)/', dynamic: false }
		}
	],
	options: {
		tsPreCompilationDeps: true,
		tsConfig: { fileName: 'tsconfig.base.json' },
		doNotFollow: { path: 'node_modules' },
		enhancedResolveOptions: { extensions: ['.ts', '.svelte', '.mjs', '.js'] }
	}
};
