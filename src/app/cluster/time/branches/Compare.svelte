<!--
	@component A dialog that shows the tree of a session's history branches, and compares two branches side by side.
-->
<script lang="ts">
	import { folderOf } from '../../../../core/locale/languages.ts';
	import { isComposing } from '../../../ui/dom/keyboard.ts';
	import type { BranchTexts } from '../../../../languages/en/branches.ts';
	import { getAbortSignal, untrack } from 'svelte';
	import type { ClusterView } from '../../../../core/view/cluster.ts';
	import { factsOf, type ClusterFacts } from '../../../../core/view/compare.ts';
	import { diagramComponent } from '../../diagrams/diagram.ts';
	import Icon from '../../../ui/icons/Icon.svelte';
	import Segmented from '../../../ui/widgets/Segmented.svelte';
	import type { Session } from '../../../simulation/session/session.svelte.ts';
	import { useApp } from '../../../state/app-state.svelte.ts';
	import { formatClock } from '../../../ui/widgets/clock.ts';
	import type { Branch } from '../../../simulation/session/branches.svelte.ts';
	import { compare, compareVisitors, summarize } from './comparison.ts';
	import { timeOfLargestDifference } from './largest-difference.ts';
	import Tree from './Tree.svelte';
	import { divergedAt, treeOf } from './tree.ts';

	let { session, onclose }: { session: Session; onclose: () => void } = $props();
	const { settings, workspace } = useApp();
	const TEXTS = import.meta.glob<BranchTexts>('../../../../languages/*/branches.ts', {
		eager: true,
		import: 'branches'
	});
	let t = $derived(TEXTS[`../../../../languages/${folderOf(settings.language, 'branches.ts')}/branches.ts`]!);
	let time = $derived(session.time);
	let dialog: HTMLDialogElement;

	let branches = $state.raw<readonly Branch[]>([]);
	let lines = $derived(treeOf(branches));
	/** IDs of the two branches being compared, in ascending order. */
	let chosen = $state.raw<readonly number[]>([]);
	let atEnd = $state(false);
	let pair = $derived(
		chosen.flatMap((id) => {
			const branch = branches.find((one) => one.id === id);
			const line = lines.find((one) => one.id === id);
			return branch && line ? [{ branch, line }] : [];
		})
	);
	/** The latest virtual time that both branches have reached. */
	let common = $derived(Math.min(...pair.map(({ branch }) => branch.recording.end)));
	let forkTime = $derived(pair.length === 2 ? divergedAt(pair[0]!.branch, pair[1]!.branch, branches) : 0);
	/** The virtual time selected with the slider. It starts at the time when the branches differ most. */
	let moment = $derived(common);
	/** The pair of branches for which the search for the largest difference has finished. */
	let searched = $state.raw<typeof pair>();
	/** Step size of the slider, in virtual ms. */
	const STEP_MS = 500;
	let steps = $derived(Math.max(0, Math.ceil((common - forkTime) / STEP_MS)));
	let shown = $state.raw<readonly { id: number; t: number; cluster: ClusterView }[]>([]);
	/** The final state of both branches. */
	let ends = $state.raw<readonly ClusterFacts[]>([]);
	let showsSame = $state(false);
	let renaming = $state<number | undefined>();

	async function read(): Promise<void> {
		branches = await time.allBranches();
		const known = chosen.filter((id) => branches.some((branch) => branch.id === id));
		// By default, compare the current branch with the branch that the user left most recently.
		const [present, ...left] = branches.map(({ id }) => id);
		const others = [present!, ...left.toReversed()].filter((id) => !known.includes(id));
		chosen = [...known, ...others].slice(0, 2).sort((a, b) => a - b);
	}

	$effect(() => {
		dialog.showModal();
		untrack(() => void read());
	});

	/**
	 * Queues the replays so that they run one at a time. A queued replay is skipped if the slider has moved on by then.
	 */
	let showing = Promise.resolve();
	$effect(() => {
		const wanted = pair;
		const signal = getAbortSignal();
		shown = [];
		ends = [];
		const search = async (): Promise<void> => {
			const [one, other] = wanted;
			if (one && other && !signal.aborted && dialog?.open) {
				const factsAt = async (branch: Branch, at: number) =>
					factsOf((await time.clusterOf(branch, at)).cluster, shapeOf);
				const found = await timeOfLargestDifference([one.branch, other.branch], forkTime, factsAt);
				const last = [await factsAt(one.branch, Infinity), await factsAt(other.branch, Infinity)];
				if (signal.aborted) return;
				ends = last;
				atEnd = found === Infinity;
				moment = Math.min(found, common);
			}
			searched = wanted;
		};
		showing = showing.then(search, search);
	});

	$effect(() => {
		const wanted = pair;
		if (searched !== wanted) return;
		const at = atEnd ? Infinity : moment;
		let isOver = false;
		const show = async (): Promise<void> => {
			if (isOver) return;
			const found: { id: number; t: number; cluster: ClusterView }[] = [];
			for (const { branch } of wanted)
				if (dialog?.open) found.push({ id: branch.id, ...(await time.clusterOf(branch, at)) });
			if (dialog?.open && wanted === pair) shown = found;
		};
		showing = showing.then(show, show);
		return () => (isOver = true);
	});

	const shapeOf = (machine: string): 'manager' | 'worker' => session.shapeOf(machine);
	let rows = $derived(
		shown.length === 2 && pair.length === 2
			? compare([shown[0]!.cluster, shown[1]!.cluster], [pair[0]!.line.letter, pair[1]!.line.letter], shapeOf, t)
			: []
	);
	let sameCount = $derived(rows.filter(({ isSame }) => isSame).length);
	let listed = $derived(rows.filter(({ isSame }) => showsSame || !isSame));
	let Diagram = $derived(diagramComponent(workspace.focus));

	function choose(id: number): void {
		if (chosen.includes(id)) return;
		// Keep the current branch in the comparison if it's already selected. Otherwise, keep the first selected branch.
		const stays = chosen.at(-1) === time.branches.current.id ? chosen.at(-1)! : chosen[0]!;
		chosen = [stays, id].sort((a, b) => a - b);
	}

	function close(): void {
		time.stopComparing();
		// A replay that is still running pauses the clock again, so call `stopComparing` once more when it finishes.
		void showing.finally(() => time.stopComparing());
		onclose();
	}

	async function switchBranch(branch: Branch): Promise<void> {
		dialog.close();
		await time.switchTo(branch);
	}

	async function rename(id: number, name: string): Promise<void> {
		renaming = undefined;
		time.branches.rename(id, name.trim());
		session.changed();
		await read();
	}

	async function remove(id: number): Promise<void> {
		time.branches.remove(id);
		session.changed();
		await read();
	}
</script>

<dialog bind:this={dialog} aria-labelledby="branches-title" onclose={close}>
	<aside>
		<h2 id="branches-title">{t.title}</h2>
		<p>{branches.length > 1 ? t.about : t.only}</p>
		<Tree {lines} {chosen} current={time.branches.current.id} texts={t} onchoose={choose} />
	</aside>
	<section>
		<header>
			{#if pair.length === 2}
				<h3>{t.beside(pair[0]!.line.letter, pair[1]!.line.letter)}</h3>
				<p>{t.parted(formatClock(forkTime))}</p>
				<Segmented
					label={t.when}
					options={[
						{ value: false, text: t.sameTime(formatClock(moment)) },
						{ value: true, text: t.ends }
					]}
					value={atEnd}
					onchange={(value) => (atEnd = value)}
				/>
			{/if}
			<button class="icon-button" aria-label={t.close} onclick={() => dialog.close()}><Icon name="cross" /></button>
		</header>
		{#each compareVisitors(ends, t) as { site, branches: outcomes } (site)}
			<div class="visitors">
				<h4>{t.visitors(site)}</h4>
				<div class="pair">
					{#each outcomes as { text, hasFailed }, i (i)}
						<p class={{ failed: hasFailed }}><span class="letter">{pair[i]?.line.letter}</span> {text}</p>
					{/each}
				</div>
			</div>
		{/each}
		{#if pair.length === 2 && steps > 0}
			<input
				type="range"
				aria-label={t.slider}
				aria-valuetext={formatClock(moment)}
				max={steps}
				value={steps - Math.ceil((common - moment) / STEP_MS)}
				oninput={({ currentTarget }) => {
					moment = Math.max(forkTime, common - (steps - currentTarget.valueAsNumber) * STEP_MS);
					atEnd = false;
				}}
			/>
		{/if}
		<div class="pair">
			{#each pair as { branch, line } (branch.id)}
				{const there = $derived(shown.find(({ id }) => id === branch.id))}
				{const isHere = $derived(branch.id === time.branches.current.id)}
				<article class={{ here: isHere }}>
					<div class="head">
						{#if renaming === branch.id}
							<!-- svelte-ignore a11y_autofocus -->
							<input
								aria-label={t.name}
								autofocus
								value={line.name}
								maxlength="60"
								onkeydown={(event) => {
									if (isComposing(event)) return;
									if (event.key === 'Enter') void rename(branch.id, event.currentTarget.value);
									if (event.key !== 'Escape') return;
									event.preventDefault();
									renaming = undefined;
								}}
								onblur={(event) => renaming === branch.id && void rename(branch.id, event.currentTarget.value)}
							/>
						{:else}
							<h4><span class="letter">{line.letter}</span>{line.name || t.start}</h4>
							<button class="text" onclick={() => (renaming = branch.id)}>{t.rename}</button>
						{/if}
						<span class="count">{t.commands(line.commands)}</span>
						{#if isHere}
							<span class="where">{t.here}</span>
						{:else}
							{#if !branches.some(({ from }) => from?.id === branch.id)}
								<button class="text" onclick={() => void remove(branch.id)}>{t.remove}</button>
							{/if}
							<button class="button small" onclick={() => void switchBranch(branch)}>{t.goOn}</button>
						{/if}
					</div>
					<div class="diagram" inert>
						{#if there && Diagram}
							<Diagram
								source={there}
								now={there.t}
								speed={1}
								playing={false}
								form="low"
								narrow={false}
								language={settings.language}
								machines={session.machines}
								watch={() => () => {}}
								onpick={() => {}}
								onmenu={() => {}}
							/>
						{:else}<p class="loading" role="status">{t.loading}</p>{/if}
					</div>
				</article>
			{/each}
		</div>
		{#if listed.length > 0}
			<table>
				<caption class="visually-hidden">{t.table}</caption>
				<thead>
					<tr>
						<th scope="col">{t.what}</th>
						{#each pair as { line } (line.id)}<th scope="col">{line.letter}: {line.name || t.start}</th>{/each}
						<th scope="col"><span class="visually-hidden">{t.table}</span></th>
					</tr>
				</thead>
				<tbody>
					{#each listed as row (row.label)}
						<tr class={{ same: row.isSame }}>
							<th scope="row">{row.label}</th>
							{#each row.cells as cell, i (i)}<td>{cell}</td>{/each}
							<td class="sign">{row.isSame ? t.equal : t.differs}</td>
						</tr>
					{/each}
				</tbody>
			</table>
		{/if}
		{#if sameCount > 0}
			<button class="button small toggle" onclick={() => (showsSame = !showsSame)}>
				{showsSame ? t.hideSame : t.showSame} ({sameCount})
			</button>
		{/if}
		{#if rows.length > 0}
			<p class="words"><strong>{t.inWords}</strong> {summarize(rows, t)}</p>
		{/if}
	</section>
</dialog>

<style>
	dialog {
		width: 100vw;
		max-width: none;
		height: 100dvh;
		max-height: none;
		padding: 0;
		border: 0;
		border-radius: 0;
		background: var(--paper);
		white-space: normal;
	}

	dialog[open] {
		display: grid;
		grid-template-columns: fit-content(24rem) 1fr;
	}

	aside {
		padding: 1.25rem;
		border-right: 1px solid var(--line);
		background: var(--panel);
		overflow: auto;
	}

	aside p,
	header p {
		margin: 0;
		color: var(--ink-2);
		font-size: 0.84375rem;
		line-height: 1.5;
	}

	/* Stop the paragraph from widening the sidebar. Only the tree determines the sidebar's width. */
	aside p {
		width: 0;
		min-width: 100%;
	}

	section {
		display: flex;
		flex-direction: column;
		gap: 1rem;
		min-width: 0;
		padding: 1.25rem;
		overflow: auto;
	}

	header {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.75rem;
	}

	input[type='range'] {
		flex: none;
		height: 1.5rem;
		margin: 0;
		padding: 0;
		border: 0;
		accent-color: var(--ink);
	}

	header > .icon-button {
		margin-left: auto;
	}

	h2,
	h3,
	h4 {
		margin: 0;
	}

	.pair {
		display: grid;
		grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
		gap: 1rem;
	}

	.visitors .pair {
		row-gap: 0.375rem;
		margin-top: 0.5rem;
	}

	.visitors p {
		margin: 0;
		font-weight: 600;
	}

	.failed {
		color: var(--bad-ink);
	}

	.toggle {
		flex: none;
		align-self: start;
	}

	article {
		display: flex;
		flex-direction: column;
		min-width: 0;
		border: 1px solid var(--line-2);
		border-radius: 6px;
		background: var(--panel);
		overflow: hidden;
	}

	.here {
		border-top: 4px solid var(--honey);
	}

	.head {
		display: flex;
		flex-wrap: wrap;
		align-items: center;
		gap: 0.375rem 0.75rem;
		padding: 0.5rem 0.75rem;
		border-bottom: 1px solid var(--line);
		font-size: 0.84375rem;
	}

	h4 {
		min-width: 0;
		font-size: 0.9375rem;
		overflow-wrap: anywhere;
	}

	.letter {
		margin-right: 0.5rem;
		padding: 0 0.375rem;
		border: 1.5px solid var(--ink);
		border-radius: 4px;
		color: var(--ink);
	}

	.count,
	.where {
		color: var(--ink-3);
	}

	.where {
		margin-left: auto;
		font-weight: 600;
	}

	.head > .button {
		margin-left: auto;
	}

	.diagram {
		min-height: 8rem;
	}

	.loading {
		padding: 1rem;
		color: var(--ink-2);
	}

	table {
		border-collapse: collapse;
		background: var(--panel);
		font-size: 0.84375rem;
	}

	th,
	td {
		padding: 0.4375rem 0.75rem;
		border: 1px solid var(--line);
		text-align: start;
		vertical-align: top;
		overflow-wrap: anywhere;
	}

	td {
		font-family: var(--mono);
	}

	.sign {
		font-family: inherit;
		font-weight: 600;
		white-space: nowrap;
	}

	.same,
	.same .sign {
		color: var(--ink-3);
		font-weight: 400;
	}

	.words {
		margin: 0;
	}

	@media (max-width: 899.98px) {
		dialog[open] {
			display: flex;
			flex-direction: column;
			overflow: auto;
		}

		section {
			flex: none;
		}

		/* The tree would fill the first screen, so it follows the comparison. */
		aside {
			flex: none;
			order: 1;
			border-top: 1px solid var(--line);
			border-right: 0;
		}
	}
</style>
