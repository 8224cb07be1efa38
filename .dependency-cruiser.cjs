// Who may import whom: the table of src/README.md, as rules. `npm run layers` checks it.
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
	internet: ['sim', 'formats'],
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
		'internet',
		'view'
	],
	view: [],
	lesson: ['sim', 'formats', 'shell', 'world', 'api', 'view', 'era'],
	grading: ['sim', 'formats', 'world', 'lesson'],
	drill: ['sim', 'formats', 'era', 'api', 'swarm', 'engine', 'images', 'docker', 'view', 'world', 'lesson']
};
// These know which languages there are. The views also know what a language has to say, but no text.
const SPEAKING = {
	drill: ['^src/languages/en/drill\\.ts$'],
	lesson: ['^src/languages/table\\.ts$'],
	view: ['^src/languages/table\\.ts$', '^src/languages/en/cluster\\.ts$']
};
const layerRules = Object.entries(CORE).map(([room, allowed]) => ({
	name: `core/${room} imports only ${['trace-events', ...allowed].join(', ')}`,
	severity: 'error',
	from: { path: `^src/core/${room}/` },
	to: {
		path: '^src/',
		pathNot: [`^src/core/(${[room, ...allowed].join('|')})/`, '^src/core/trace-events\\.ts$', ...(SPEAKING[room] ?? [])]
	}
}));

// The floors of src/app, from the ground up (src/app/README.md). A folder only imports from floors below its own.
const APP = [
	['ui/icons', 'ui/loading', 'ui/dom', 'page/routing', 'work/storage', 'ui/styles'],
	['ui/widgets', 'ui/pictures', 'simulation/worker', 'work/progress', 'panes/xterm'],
	['simulation/worker-client', 'course/catalog', 'page/settings'],
	['simulation/session', 'course/remote-lessons', 'course/cheat-sheet', 'course/errors'],
	['work/saving', 'work/links', 'course/autoplay', 'panes/file-import'],
	['page/state'],
	[
		'cluster/diagrams',
		'panes/browser',
		'course/search',
		'tools/sandbox',
		'api',
		'cluster/explanation',
		'cluster/faults',
		'panes/editor'
	],
	['tools/drill', 'course/figure'],
	['cluster/time', 'panes/terminal', 'course/lesson'],
	['class', 'cluster/views', 'page/offline', 'essay'],
	['work/share', 'course/contents', 'errors'],
	['page/frame'],
	['embed', 'tools/connect', 'cluster/gallery']
];
const floorRules = APP.flatMap((rooms, floor) =>
	rooms.map((room) => ({
		name: `app/${room} imports only from the floors below it`,
		severity: 'error',
		from: { path: `^src/app/${room}/` },
		to: { path: '^src/app/', pathNot: `^src/app/(${[room, ...APP.slice(0, floor).flat()].join('|')})/` }
	}))
);

// What the other folders of src may import, besides themselves.
const TOP = {
	core: ['languages'],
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
	name: `${folder} imports only ${allowed.join(', ')}`,
	severity: 'error',
	// In a clone, `lesson preview` is Vite with the build's plugins.
	from: { path: `^src/${folder}/`, pathNot: 'preview-sources\\.ts$' },
	to: { path: '^src/', pathNot: `^src/(${[folder, ...allowed].join('|')})/` }
}));

/** @type {import('dependency-cruiser').IConfiguration} */
module.exports = {
	forbidden: [
		...layerRules,
		...floorRules,
		...topRules,
		{
			name: 'everything in app but main.ts is on a floor',
			severity: 'error',
			from: {},
			to: { path: '^src/app/', pathNot: ['^src/app/main\\.ts$', `^src/app/(${APP.flat().join('|')})/`] }
		},
		// Inside one room functions may call one another in a circle (an interpreter does); rooms may not.
		{
			name: 'no circles between rooms',
			severity: 'error',
			from: {
				path: `^src/(core/[^/]+|${APP.flat()
					.map((room) => `app/${room}`)
					.join('|')}|[^/]+)/`
			},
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
			to: { path: '^src/core/', pathNot: ['^src/core/view/', '^src/core/(trace-events|lesson/lesson-types)\\.ts$'] }
		},
		{ name: 'core is plain', severity: 'error', from: { path: '^src/core/' }, to: { dependencyTypes: ['core'] } },
		{
			name: 'what users run knows no tests',
			severity: 'error',
			// The gallery is for developers, and draws the tests' cases.
			from: { path: '^src/', pathNot: ['^src/cli/main\\.ts$', '^src/app/cluster/gallery/'] },
			to: { path: '^test/' }
		},
		{
			name: 'the command line loads the harness on demand',
			severity: 'error',
			from: { path: '^src/cli/main\\.ts$' },
			to: { path: '^test/harness/', dynamic: false }
		}
	],
	options: {
		tsPreCompilationDeps: true,
		tsConfig: { fileName: 'tsconfig.base.json' },
		doNotFollow: { path: 'node_modules' },
		enhancedResolveOptions: { extensions: ['.ts', '.svelte', '.mjs', '.js'] }
	}
};
