import type { Language } from '../../../src/core/locale/languages.ts';
import { fillCommand } from '../../../src/core/lesson/script/placeholders.ts';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import { causeChain } from '../../../src/core/view/diagnosis/cause-chain.ts';
import { explain, explainCause } from '../../../src/languages/narration/explain.ts';
import { reasonsOf } from '../../../src/core/view/diagnosis/reasons.ts';
import { DEFAULT_NETWORK, numberedMachines, type ClusterShape } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

/** A test world with helpers to run commands and read the resulting explanations. */
export class Story {
	readonly world: World;

	constructor(cluster: ClusterShape, seed = 4) {
		this.world = new World({ version: RECORDING_VERSION, seed, era: '28.2', cluster, lesson: '', inputs: [], end: 0 });
	}

	static swarm(managers: number, workers: number, formed = true): Story {
		return new Story({ machines: numberedMachines(managers, workers), formed, network: DEFAULT_NETWORK });
	}

	/**
	 * Runs `fault stop mgr1`, `wrk1$ docker ps` or a plain command on mgr1, then advances time by `seconds`. A lesson's
	 * placeholders are filled in.
	 */
	do(line: string, seconds = 30): this {
		const { world } = this;
		const [, machine = 'mgr1', command = line] = /^([\w-]+)\$ ([^]*)$/.exec(line) ?? [];
		if (line.startsWith('fault ')) world.fault(line.slice('fault '.length));
		else world.run(machine, fillCommand(command, machine, world.view), () => {});
		world.sim.runUntil(world.sim.now + Math.round(seconds * 1000));
		return this;
	}

	/** Returns the causal chain of the last event whose explanation begins with `start`, from root cause to last effect. */
	chain(start: string): string[] {
		const { retained: kept } = this.world.sim.trace;
		const last = kept.findLast((event) => explain(event, 'en').startsWith(start));
		const links = new Set(last ? causeChain(kept, last.seq) : []);
		return kept.filter(({ seq }) => links.has(seq)).map((event) => explain(event, 'en'));
	}

	/** Returns the explanations that begin with `start`, each with up to two causes. */
	lines(start = '', language: Language = 'en'): string[] {
		const bySeq = new Map<number, SeenEvent>(this.world.sim.trace.retained.map((event) => [event.seq, event]));
		const joints = language === 'en' ? [' because ', ' after '] : ['，因为', '，起因是'];
		const lineOf = (event: SeenEvent): string => {
			let before = event;
			const causes = reasonsOf(event, (seq) => bySeq.get(seq)).map((cause, i) => {
				const text = explainCause(cause, before, language);
				before = cause;
				return `${joints[i]}${text}`;
			});
			return `${explain(event, language)}${causes.join('')}`;
		};
		return [...bySeq.values()].map(lineOf).filter((line) => line.startsWith(start));
	}
}
