/** What each file of the built worker begins with, in the order in which learners need them. */
const FILES = {
	simulation: 'app/worker/simulation',
	shell: 'shell/plain-shell',
	swarm: '(engine/daemon/api|engine/tasks/describe|swarm/membership/membership)',
	'docker-base':
		'docker/(connection|run|help|complete|flags|format/(inspect|json|print-list)|commands/(format-flag|list-filters|root|swarm/init))',
	docker: 'docker/main',
	'old-client': 'docker/v1\\.12/main',
	services:
		'(docker/commands/(service-commands|service/progress)|engine/(cluster/objects|containers/container-software)|swarm/service-software)',
	'program-options': 'shell/programs/options',
	programs: 'shell/programs/everyday-programs',
	language: 'shell/language',
	// What several of the files below share.
	updates: 'docker/commands/(node/(inspect|rm|update)|service/(inspect|update))',
	'command-parts':
		'(api/all-routes|docker/(commands/(container/network-flags|image/pull|logs-flags|prompt)|format/moment))',
	'old-services': 'docker/v1\\.12/swarm-groups',
	'old-commands': 'docker/v1\\.12/tree',
	templates: 'docker/format/templates',
	'swarm-commands': 'docker/commands/(swarm-commands|service/spec-update)',
	'container-commands': '(docker/commands/container-commands|engine/containers/api)',
	'image-commands': '(docker/commands/image-commands|engine/images/requests)',
	'engine-commands': 'docker/commands/engine-commands',
	commands: '(docker/commands/tree|engine/images/workshop)',
	utilities: 'shell/programs/utilities'
} as const;

/**
 * For rolldown's `codeSplitting`. Each file takes its imports along, unless one before it has them: without this, everything
 * that several parts share would be a file of its own.
 */
export function workerFiles(): { name: string; test: RegExp; priority: number }[] {
	return Object.entries(FILES).map(([name, path], i) => ({
		name,
		test: new RegExp(`/src/(core/)?${path}\\.ts$`),
		priority: 100 - i
	}));
}
