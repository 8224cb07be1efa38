import type { ClusterView, SeenEvent } from '../../view/cluster.ts';
import { Conditions } from '../../view/diagnosis/conditions.ts';
import { diagnose } from '../../view/diagnosis/diagnose.ts';
import { factKey, rootOf, type Fact } from '../../view/diagnosis/problem.ts';
import { runningContainers } from '../../view/running.ts';
import type { FileLocation } from '../../world/file-inputs.ts';
import type { Play } from '../run/player.ts';
import type { LessonRunner } from '../run/runner.ts';
import { playStep, type WorldMachines } from '../run/world-machines.ts';
import { fileFact } from './lost-files.ts';

/** What happens during one step, if the learner follows the solution. Facts are given by their keys. */
export interface StepRun {
	/** What exists when the step begins and when it ends, as the facts that would report its loss. */
	atStart: string[];
	atEnd: string[];
	/** The step's own faults: the causes of all that's wrong at some time during the step. */
	faults: string[];
	/** The faults that are still there when the step ends. */
	lasting: string[];
	/** The services that handle the step's requests. */
	requested: string[];
}

/** The interval at which the solution's cluster is diagnosed, in virtual ms. */
const SAMPLE_MS = 1000;

/** Plays all of a lesson's solutions in a new world, and returns a `StepRun` for each step. */
export function* runSolutions(runner: LessonRunner, machines: WorldMachines): Play<StepRun[]> {
	const { lesson, lostFiles, view, sim } = runner;
	const { retained } = sim.trace;
	const existing = (): string[] => [...removablesIn(view, lostFiles?.present ?? [])].map(factKey);
	const wrong = (): string[] =>
		[...diagnose(view, retained).map(rootOf), ...(lostFiles?.lost ?? []).map(fileFact)].map(factKey);
	const runs: StepRun[] = [];
	yield* machines.wait(0);
	for (const index of lesson.steps.keys()) {
		const atStart = existing();
		const [faults, requested] = [new Set(wrong()), new Set<string>()];
		const begun = Conditions.of(retained).begun.length;
		let sampledAt = sim.now;
		const stop = sim.trace.listen((event) => {
			for (const service of servicesIn(event)) requested.add(service);
			if (event.type !== 'command.end' && event.t - sampledAt < SAMPLE_MS) return;
			sampledAt = event.t;
			for (const key of wrong()) faults.add(key);
		});
		yield* playStep(lesson, index, machines, runner);
		stop();
		const lasting = wrong();
		for (const key of [...lasting, ...Conditions.of(retained).begun.slice(begun)]) faults.add(key);
		runs.push({ atStart, atEnd: existing(), faults: [...faults], lasting, requested: [...requested] });
	}
	return runs;
}

function servicesIn(event: SeenEvent): string[] {
	if (event.type === 'ingress.accept') return [event.service];
	return event.type === 'journey' ? event.hops.flatMap(({ service }) => service || []) : [];
}

/** Lists what a learner could remove, each as the fact that would report it. */
function* removablesIn(view: ClusterView, files: readonly FileLocation[]): Generator<Fact> {
	const store = view.bestStore();
	for (const machine of view.machines.values()) {
		if (machine.swarm === 'active' && store?.nodes.has(machine.nodeId)) yield { kind: 'left', name: machine.name };
		for (const { name, taskId } of runningContainers(machine))
			if (!taskId) yield { kind: 'noContainer', name, machine: machine.name };
	}
	for (const { name } of store?.services.values() ?? []) yield { kind: 'noService', name };
	for (const { name } of store?.networks.values() ?? []) yield { kind: 'noNetwork', name };
	for (const name of store?.secrets.values() ?? []) yield { kind: 'noSecret', name };
	for (const name of store?.configs.values() ?? []) yield { kind: 'noConfig', name };
	yield* files.map(fileFact);
}
