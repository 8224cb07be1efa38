/**
 * Texts for the error reference, and for links to it in the search and terminal. The build stores them with the error
 * entries.
 */
export const errors = {
	title: 'Docker Swarm errors',
	lead: 'Find out what a message means and how to fix it. Then try the fix on a simulated cluster in your browser.',
	field: 'Paste an error, or a part of it',
	privacy: 'Your own names and IDs can stay in. What you paste never leaves your browser.',
	withoutScripts: "Without JavaScript, use your browser's search. The simulated clusters need JavaScript.",
	quoted: 'Best match first:',
	similar: 'These entries have the same words:',
	none: 'No entry fits. If the message ends in "…", get all of it with `docker service ps --no-trunc`. On the affected node, `journalctl -u docker` often has a more specific one.',
	contents: 'Contents',
	skip: 'Skip to the errors',
	dark: 'Dark theme',
	top: 'Back to the top',
	topics: {
		joining: 'Creating and joining a swarm',
		nodes: 'Managers and nodes',
		stacks: 'Stack files, secrets and configs',
		services: 'Changing and inspecting services',
		scheduling: 'Tasks that stay pending',
		tasks: 'Tasks that fail',
		images: 'Images and registries',
		networks: 'Networks and ports'
	},
	otherWordings: 'Other wordings and related messages',
	causes: 'Usual causes',
	first: 'Run this first',
	fix: 'The fix',
	repair: 'What repairs our example',
	inExample:
		"We don't know your servers, so you can only copy commands that change nothing. Try the others in the example.",
	onlyInExample: 'This repair deletes data, so its commands are only in the simulated cluster.',
	edit: 'These lines change in `{file}` on {machine}:',
	before: 'Before',
	after: 'After',
	add: 'Added',
	cautions: {
		tasks:
			'On your own swarm, such a change can replace tasks. A new task gets empty anonymous volumes, and only finds a named volume on the same node. `docker ps --no-trunc --format "{{.Names}} {{.Mounts}}"` lists the mounts on a node, with 64 hex digits for an anonymous volume.',
		update:
			'Pull a new image before you update to it. If the last deploy failed, correct that too, or more replicas stop. In a stack, put the change into its file.',
		deploy:
			'If `docker compose ls` still lists the app, stop it before you deploy, or two databases can run on the same files. Use your usual stack name, variables and options, such as `--with-registry-auth`. Deploying a broken version again can stop more replicas.'
	},
	cases: 'Which case is yours?',
	checks: 'These checks change nothing. Run them as root, with your own names.',
	exampleCase: 'The example cluster has this case.',
	shows: "If you don't see `{words}`, this isn't your case.",
	copy: {
		how: "First copy the manager's `swarm` folder, and keep the copy private, because it has the swarm's keys. Go to the folder that `docker info -f '{{.DockerRootDir}}'` prints, and run `{command}`.",
		idle: "The swarm node isn't running, so you don't have to stop Docker for that.",
		running:
			"The copy is only reliable if Docker is stopped. But that stops the machine's containers, locks a manager with autolock, and can cost the quorum. If you can't afford that, or don't have the unlock key, copy it while Docker is running.",
		guide: "Read Docker's guide to backups"
	},
	warning: 'Careful:',
	guide: "Read Docker's guide",
	lesson: 'Rehearse in our lesson',
	wait: 'Give the swarm up to half a minute.',
	waitFor: 'Wait about {seconds} seconds.',
	retry: 'Then try again:',
	see: 'See it happen',
	notSimulated: "This error has no example, so its fix comes from public reports and isn't tested here.",
	source: 'Public source',
	offer: 'Look up this error',
	newTab: 'opens in a new tab',
	found: 'Errors',
	notFound: "If that's an error message, it has no entry.",
	all: 'All errors',
	example: 'The terminal shows this error on a cluster of its own. Nothing that you do here affects your lessons.',
	setup: 'What led to it',
	preparing: 'Preparing a cluster with this error…',
	unknown: "There's no example for this error.",
	failed: "The example couldn't be started. Reload the page to try again."
};

export type ErrorTexts = typeof errors;
