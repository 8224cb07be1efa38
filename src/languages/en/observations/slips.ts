import type { Wording } from '../../../core/lesson/explain/observation.ts';
import type { PortRepair, Slip } from '../../../core/lesson/explain/slip.ts';
import { code, quotedError } from '../../../core/view/text/code.ts';

const AFTER_IMAGE = 'after the image, so Docker passed it to the container. Options go before the image.';

function portRepair(repair: PortRepair, wanted: string): string {
	if (repair.by === 'command') return `Run \`${repair.command}\`.`;
	if (repair.by === 'recreating') return `Run \`${repair.command}\`, and create it again with \`${wanted}\`.`;
	return repair.by === 'file' ? `Write \`${wanted}\` in the file, and redeploy.` : `Publish \`${wanted}\` instead.`;
}

export const slips: Wording<Slip> = {
	failed: ({ program, code: status, error }) =>
		`Your last ${program ? code(program) : 'command'} failed${error ? `: ${quotedError(error)}` : ` with exit code ${status}.`}`,
	notManager: ({ program, machine, isWorker, manager }) =>
		`\`${machine}\` ${isWorker ? 'is a worker' : "isn't in the swarm"}, and \`${program}\` only works on a manager. ` +
		`Switch to the \`${manager}\` terminal, and run it there.`,
	wrongMachine: ({ program, machine, wanted }) =>
		`You ran \`${program}\` on \`${machine}\`, but this step needs it on \`${wanted}\`. Switch to the \`${wanted}\` terminal, and run it there.`,
	containerElsewhere: ({ program, machine, host }) =>
		`That container isn't on \`${machine}\`, and \`${program}\` only reaches the containers of its own machine. ` +
		(host ? `Switch to the \`${host}\` terminal, and run it there.` : 'Run it on the machine that has the container.'),
	notContainerName: ({ name, of, host }) =>
		`\`${name}\` is the name of a ${of}. ${of === 'task' ? 'Its container has a longer name' : 'Its containers have longer names'}, starting with \`${name}.\`. ` +
		`Look up the full name or the ID with \`docker ps\` on ${host ? `\`${host}\`` : 'the machine that runs it'}, and use it there.`,
	swarmElsewhere: ({ machine, wanted }) =>
		`You've created the swarm on \`${machine}\`, but it belongs on \`${wanted}\`. Run \`docker swarm leave --force\` on \`${machine}\`, and start again on \`${wanted}\`.`,
	secondSwarm: ({ machine, shouldJoin }) =>
		`You've run \`docker swarm init\` on \`${machine}\`, so it has a swarm of its own. Run \`docker swarm leave --force\` there${shouldJoin ? ', and then join' : ''}.`,
	joinOnMember: ({ machine, wanted }) =>
		`You ran the join command on \`${machine}\`, which is already in the swarm. Run it on ${wanted ? `\`${wanted}\`, ` : ''}the machine that you want to add.`,
	joinPending: ({ machine }) =>
		`\`${machine}\` couldn't reach the manager, and it's still trying in the background. Run \`docker swarm leave\` on it, check the address, and join again.`,
	wrongToken: ({ machine, role, repair }) =>
		`\`${machine}\` joined with the ${role} token, so it's a ${role}. This step needs it as a ${role === 'manager' ? 'worker' : 'manager'}.` +
		(repair ? ` Run \`${repair}\` on a manager.` : ''),
	wrongName: ({ of, name, wanted }) =>
		`You've created a ${of} called \`${name}\`, but this step needs ${wanted ? `the name \`${wanted}\`` : 'another name'}. Remove it with \`docker ${of} rm ${name}\`, and create it again${of === 'service' && wanted ? ` with \`--name ${wanted}\`` : ''}.`,
	wrongStack: ({ name, wanted }) =>
		`You've deployed the stack as \`${name}\`, but this step needs ${wanted ? `the name \`${wanted}\`` : 'another name'}. Remove it with \`docker stack rm ${name}\`, and deploy it again${wanted ? ` as \`${wanted}\`` : ''}.`,
	wrongTag({ action, name, isTagMissing, wanted }) {
		const verb = { build: 'Build', tag: 'Tag', push: 'Push' }[action];
		const repair = wanted
			? `${verb} it ${action === 'push' ? '' : 'again '}as \`${wanted}\`.`
			: 'This step needs another name or tag.';
		if (isTagMissing && action === 'push')
			return `You've left out the tag, so \`docker push\` used \`latest\`. ${wanted ? `Push \`${wanted}\`.` : repair}`;
		if (isTagMissing) return `You've left out the tag, so Docker called the image \`${name}:latest\`. ${repair}`;
		if (name === '') return `You've built the image without a name, which \`-t\` sets. ${repair}`;
		return `${action === 'push' ? 'You ran `docker push` for' : "You've called the image"} \`${name}\`. ${repair}`;
	},
	splitConstraint: ({ joined }) =>
		`Your shell split the constraint at its spaces, so Docker only got a part of it. Write it as one word: \`${joined}\`.`,
	serviceOptionAfterImage: ({ option, service, isWaiting }) =>
		`You've put \`${option}\` ${AFTER_IMAGE} ${isWaiting ? 'Press Ctrl-C, remove' : 'Remove'} the service with \`docker service rm ${service}\`, and create it again.`,
	runOptionAfterImage: ({ option, container }) =>
		`You've put \`${option}\` ${AFTER_IMAGE} ${container ? `Remove the container with \`docker rm -f ${container}\`, and run it again.` : 'Move it there, and run the command again.'}`,
	swappedPorts: ({ given, wanted, repair }) =>
		`You've swapped the ports in \`${given}\`. The published port comes first, and the container's port second. ${portRepair(repair, wanted)}`,
	notDeployed: ({ file, command }) =>
		`You've changed \`${file}\`, but you haven't deployed the change yet.${command ? ` Run \`${command}\`.` : ''}`,
	unreadEnv: ({ variable, hasFailed, command }) =>
		`Unlike Compose, \`docker stack deploy\` doesn't read \`.env\`, so \`${variable}\` was empty${hasFailed ? ' and the deploy failed' : ''}. ` +
		(command
			? `Export the variables with \`${command}\`, and deploy again.`
			: 'It only sees the variables that your shell has exported.'),
	quotedEnv: ({ variable, file }) =>
		`Unlike Compose, \`docker stack deploy\` keeps the quotes in an \`env_file\`, so they're now part of \`${variable}\`. Remove them in \`${file}\`, and deploy again.`
};
