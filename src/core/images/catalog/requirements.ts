import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Requirement } from './facts.ts';
import { appliesToTag, type MainProgram } from './server.ts';

/**
 * Returns a message and an exit code for the first unmet startup requirement. The message isn't the real image's text.
 */
export function unmetRequirement(service: MainProgram, sys: ContainerSys): { text: string; exit: number } | undefined {
	for (const need of (service.facts.needs ?? []).filter((each) => appliesToTag(each, service))) {
		const text = checkRequirement(need, sys);
		if (text !== undefined) return { text, exit: need.exit };
	}
	return undefined;
}

function checkRequirement(need: Requirement, sys: ContainerSys): string | undefined {
	const { env, machine } = sys;
	const isSet = (name: string): boolean => (env.get(name) ?? '') !== '';
	const names = need.oneOf ?? need.together ?? [];
	for (const name of names.filter((each) => each.endsWith('_FILE') && isSet(each))) {
		const path = env.get(name)!;
		if (!machine.files.exists(path)) return `${path} doesn't exist.`;
	}
	if (need.oneOf && !need.oneOf.some(isSet)) {
		return need.oneOf.length === 1
			? `${need.oneOf[0]} isn't set.`
			: `A required setting is missing. Set one of these variables: ${need.oneOf.join(', ')}.`;
	}
	if (need.together && need.together.some(isSet) && !need.together.every(isSet))
		return `Set these variables together: ${need.together.join(', ')}.`;
	if (need.file !== undefined && !machine.files.exists(need.file))
		return `${need.file} doesn't exist. Mount it into the container.`;
	if (need.arg !== undefined && !sys.argv.some((word) => word.startsWith(need.arg!)))
		return `The option ${need.arg} is missing.`;
	if (need.privileged && !sys.isPrivileged) return 'This container has to be privileged.';
	return undefined;
}
