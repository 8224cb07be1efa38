// A simulated cluster on which tests play scripts and the error index's advice.
import { World } from '../../../src/common/eager-world.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { Mistakes } from '../../../src/core/lesson/parse/mistakes.ts';
import { playActions, playNow } from '../../../src/core/lesson/run/player.ts';
import { WorldMachines } from '../../../src/core/lesson/run/world-machines.ts';
import { ScriptFences } from '../../../src/core/lesson/script/script-fences.ts';
import type { ClusterShape } from '../../../src/core/world/cluster-shape.ts';

interface Played {
	code: number;
	/** Standard output, followed by standard error. */
	output: string;
}

export class ScriptedSwarm {
	/** The names of the machines that a reader can use. */
	machines: string[];
	protected readonly player: WorldMachines;
	/** The swarm's unlock key, saved during setup so that it's available while no manager is running. */
	protected unlockKey = '{{unlock-key}}';

	constructor(cluster: ClusterShape, seed: number) {
		this.machines = cluster.machines.map(({ name }) => name);
		this.player = new WorldMachines(
			new World({ version: 1, seed, era: '29', cluster, lesson: '', inputs: [], end: 0 })
		);
	}

	script(lines: readonly string[]): Played[] {
		const fences = new ScriptFences(new Set(this.player.cluster.machines.keys()), new Mistakes('script'));
		return fences.actions([...lines], (i) => i).map(({ action }) => this.play(action));
	}

	play(action: Action): Played {
		const filled =
			action.type === 'command' ? { ...action, text: action.text.replace('{{unlock-key}}', this.unlockKey) } : action;
		const { code, stdout, stderr } = playNow(playActions([filled], this.player))[0]!.result;
		return { code, output: stdout + stderr };
	}

	run(node: string, text: string): Played {
		return this.play({ type: 'command', node, text });
	}

	wait(seconds: number): void {
		playNow(this.player.wait(seconds * 1000));
	}
}
