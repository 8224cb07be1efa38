import { isRunning } from '../../src/core/engine/containers/record.ts';
import type { World } from '../../src/core/world/world.ts';

/** A fact that a goal's expression implies, such as "port 80 is open". It's verified directly on the simulated machines. */
export type Claim =
	| { about: 'service'; service: string; node: string; is: '==' | '>='; count: number }
	| { about: 'container'; container: string; node: string }
	| { about: 'port'; port: number };

const SERVICE = String.raw`services(?:\.(\w+)|\['([\w-]+)'\])`;

/** Extracts the facts that must hold whenever a goal's expression is true. Returns none if it has a top-level `||`. */
export function claimsOf(expression: string): Claim[] {
	const claims: Claim[] = [];
	// Only use top-level terms, because a parenthesised one may be an alternative or refer to the past.
	const parts = topLevel(expression);
	if (parts.length === 0) return [];
	for (const part of parts) {
		const running = new RegExp(`^${SERVICE}\\.running (==|>=) (\\d+)$`).exec(part);
		if (running)
			claims.push({
				about: 'service',
				service: running[1] ?? running[2]!,
				node: '',
				is: running[3] as '==' | '>=',
				count: Number(running[4])
			});
		const on = new RegExp(`^${SERVICE}\\.on\\.(\\w+) (==|>=) (\\d+)$`).exec(part);
		if (on)
			claims.push({
				about: 'service',
				service: on[1] ?? on[2]!,
				node: on[3]!,
				is: on[4] as '==' | '>=',
				count: Number(on[5])
			});
		const converged = /^converged\('([\w-]+)'(?:, (\d+))?\)$/.exec(part);
		if (converged)
			claims.push({ about: 'service', service: converged[1]!, node: '', is: '>=', count: Number(converged[2] ?? 1) });
		const container = /^'([\w-]+)' in machines\['([\w-]+)'\]\.running$/.exec(part);
		if (container) claims.push({ about: 'container', container: container[1]!, node: container[2]! });
		const port = /^(?:nodes\.all\(n, |answers\()(\d+)(?: in machines\[n\]\.ports)?\)$/.exec(part);
		if (port) claims.push({ about: 'port', port: Number(port[1]) });
	}
	return claims;
}

/** Splits an expression at its top-level `&&` operators. Returns nothing if it has a top-level `||`. */
function topLevel(expression: string): string[] {
	const parts: string[] = [];
	let depth = 0;
	let from = 0;
	for (let i = 0; i < expression.length; i++) {
		const char = expression[i]!;
		if ('([{'.includes(char)) depth++;
		else if (')]}'.includes(char)) depth--;
		else if (depth === 0 && expression.startsWith('||', i)) return [];
		else if (depth === 0 && expression.startsWith(' && ', i)) {
			parts.push(expression.slice(from, i));
			from = i + 4;
		}
	}
	return [...parts, expression.slice(from)];
}

/** Checks the claims against the simulated machines, and returns a message for each false one. */
export function falseClaims(world: World, claims: readonly Claim[]): string[] {
	return claims.flatMap((claim) => {
		if (claim.about === 'port') {
			const closed = world.machines.filter(
				(machine) => machine.isOn && isNode(world, machine.hostname) && !machine.host.isListening(`tcp/${claim.port}`)
			);
			return closed.map(({ hostname }) => `port ${claim.port} is closed on ${hostname}`);
		}
		if (claim.about === 'container')
			return namesOn(world, claim.node).includes(claim.container)
				? []
				: [`${claim.container} isn't running on ${claim.node}`];
		const count = world.machines
			.filter(({ hostname }) => claim.node === '' || hostname === claim.node)
			.flatMap(({ hostname }) => namesOn(world, hostname))
			.filter((name) => name.startsWith(`${claim.service}.`)).length;
		// Allow extra containers, because old ones may still be stopping.
		return count >= claim.count
			? []
			: [`${claim.service} only has ${count} running containers${claim.node && ` on ${claim.node}`}`];
	});
}

function isNode(world: World, machine: string): boolean {
	return world.view.machines.get(machine)?.swarm === 'active';
}

function namesOn(world: World, machine: string): string[] {
	const { isOn, engineDisk } = world.machine(machine) as unknown as {
		isOn: boolean;
		engineDisk: { containers: { values(): Iterable<Parameters<typeof isRunning>[0]> } };
	};
	return isOn ? [...engineDisk.containers.values()].filter(isRunning).map(({ name }) => name.replace(/^\//, '')) : [];
}
