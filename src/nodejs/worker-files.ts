/** What each file of the built worker begins with, in the order in which learners need them. */
const FILES = {
	simulation: 'app/worker/simulation',
	shell: 'shell/plain-shell',
	swarm: '(engine/daemon/api|engine/tasks/describe|swarm/membership/membership)',
	'docker-base':
		'docker/(connection|run|help|complete|flags|format/print-list|commands/(format-flag|list-filters|root|swarm/init))',
	docker: 'docker/main',
	'old-client': 'docker/v1\\.12/main',
	services:
		'(docker/commands/(service-tree|service/progress)|engine/(cluster/objects|containers/container-software)|swarm/service-software)',
	programs: 'shell/programs/everyday-programs',
	'old-services': 'docker/v1\\.12/swarm-groups',
	language: 'shell/language',
	templates: 'docker/format/templates',
	'swarm-commands': 'docker/commands/(swarm-tree|service/spec-update)',
	commands: '(api/all-routes|docker/commands/tree|engine/(containers|images)/requests)',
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
