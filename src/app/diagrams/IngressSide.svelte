<!-- @component Beside the mesh: the last requests and who answered, whose turn it is, how many answers each task has given. -->
<script lang="ts">
	import type { IngressViewModel, RequestRow } from '../../core/view/ingress.ts';
	import type { Words } from '../../languages/en/cluster.ts';
	import { serviceLook } from './glyphs/service-look.ts';
	import { fewAnswers, fewInTurn } from './layout/ingress-few.ts';
	import { firstThatFits, textWidth } from './layout/text.ts';

	interface Props {
		view: IngressViewModel;
		/** Number of the request in view. */
		shown: number;
		width: number;
		words: Words;
		onshow: (n: number) => void;
		onfocus: (seq: number | undefined) => void;
	}

	let { view, shown, width, words, onshow, onfocus }: Props = $props();
	let t = $derived(words.ingress);
	let look = $derived(serviceLook(view.service?.order ?? 0));
	let turn = $derived(fewInTurn(view.turn?.tasks ?? []));
	let answers = $derived(fewAnswers(view.answers));
	let most = $derived(Math.max(1, ...view.answers.map(({ count }) => count)));

	/** The task with its node, if both fit behind the request's number and address. */
	function answerOf(row: RequestRow): string {
		const answer = t.answerOf({ ...row, node: '' });
		if (row.failure !== '' || row.task === '' || row.node === '') return answer;
		const room = width - 78 - textWidth(`${row.to}:${row.port}`, 12, 'mono');
		return firstThatFits([`${answer}${words.comma}${row.node}`], room, 12, 'mono') || answer;
	}
</script>

<div class="beside page-sized" style:--service={look.fill} style:--soft={look.soft}>
	<section class="requests">
		<h2>{t.last}<span>{t.answeredBy}</span></h2>
		{#if view.last.length === 0}
			<p>{t.noRequests.title}. {t.noRequests.text}</p>
		{:else}
			<ol>
				{#each view.last as row (row.n)}
					<li class:here={row.n === shown}>
						<button
							aria-current={row.n === shown ? 'true' : undefined}
							onclick={() => onshow(row.n)}
							onpointerenter={() => onfocus(row.seq)}
							onpointerleave={() => onfocus(undefined)}
							data-request={row.n}
						>
							<b class:failed={row.failure !== ''}>{row.n}</b>
							<code>{row.to}:{row.port}</code>
							<code class="by" class:failed={row.failure !== ''}>{answerOf(row)}</code>
						</button>
					</li>
				{/each}
			</ol>
		{/if}
	</section>
	{#if view.turn}
		<section>
			<h2>{t.turn(view.turn.machine)}</h2>
			<ol class="turn">
				{#each turn as task (task.id)}
					<li class:here={task.here}>
						{#if task.here}<svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true"
								><path d="M1.5 1.5 10.5 6l-9 4.5z" /></svg
							>{/if}
						<code>{task.name}</code>
						{#if task.here}<span class="visually-hidden">{t.here}</span>{:else if task.next}<span>{t.next}</span>{/if}
					</li>
				{/each}
			</ol>
			{#if turn.length < view.turn.tasks.length}<p>{t.moreTasks(view.turn.tasks.length - turn.length)}</p>{/if}
		</section>
	{/if}
	{#if view.answers.length > 0}
		<section>
			<h2>
				{t.answers}{#if view.failures > 0}<span class="failures">{t.failures(view.failures)}</span>{/if}
			</h2>
			<ol class="answers">
				{#each answers as answer (answer.taskId)}
					<li data-answers={answer.count}>
						<span class="visually-hidden">{answer.name}: {answer.count}</span>
						<i style:height="{answer.count === 0 ? 2 : 15 + (answer.count / most) * 9}px" aria-hidden="true"
							>{answer.count || ''}</i
						>
						<code aria-hidden="true">{answer.slot > 0 ? `#${answer.slot}` : answer.name.replace(/^.*, /, '')}</code>
					</li>
				{/each}
			</ol>
			{#if answers.length < view.answers.length}<p>{t.moreTasks(view.answers.length - answers.length)}</p>{/if}
		</section>
	{/if}
</div>

<style>
	.beside {
		display: flex;
		flex-direction: column;
		gap: 0.5rem;
		min-width: 0;
		min-height: 0;
		padding: 0.3125rem 0.5rem;
		overflow-y: auto;
	}

	h2 {
		display: flex;
		justify-content: space-between;
		gap: 0.5rem;
		margin: 0 0 0.1875rem;
		padding: 0 0.375rem;
		font-size: 0.75rem;
		font-weight: 600;
	}

	h2 span {
		color: var(--ink-2);
		font-weight: 500;
	}

	h2 .failures {
		color: var(--bad-ink);
	}

	p {
		padding: 0 0.375rem;
		color: var(--ink-2);
	}

	/* If there's little room, it's the list of requests that scrolls. */
	.requests:has(ol) {
		display: flex;
		flex-direction: column;
		min-height: 2.875rem;
	}

	.requests ol {
		max-height: 9.75rem;
		overflow-y: auto;
	}

	button {
		display: flex;
		align-items: center;
		gap: 0.5rem;
		width: 100%;
		min-height: 1.625rem;
		padding: 0 0.375rem;
		border-radius: 3px;
	}

	button:hover {
		background: var(--hover);
	}

	.here button {
		background: var(--honey-soft);
	}

	button:focus-visible {
		outline-offset: -2px;
	}

	b {
		display: grid;
		flex: none;
		place-items: center;
		min-width: 1.375rem;
		height: 1.375rem;
		padding: 0 0.25rem;
		border: 1.5px solid var(--line-2);
		border-radius: 0.75rem;
		font-size: 0.75rem;
		font-weight: 600;
	}

	.here b {
		border-color: var(--req);
		background: var(--req);
		color: var(--on-req);
	}

	b.failed {
		border-color: var(--bad-ink);
	}

	.here b.failed {
		background: var(--bad-ink);
		color: var(--panel);
	}

	code {
		font-size: 0.75rem;
	}

	.by {
		flex: 1;
		overflow-wrap: anywhere;
		text-align: right;
	}

	.by.failed {
		color: var(--bad-ink);
		font-family: var(--sans);
	}

	.turn,
	.turn li {
		display: flex;
		align-items: center;
		gap: 0.1875rem;
	}

	.turn {
		flex-wrap: wrap;
		column-gap: 0.375rem;
		padding: 0 0.375rem;
	}

	.turn path {
		fill: var(--honey);
		stroke: var(--outline);
		stroke-width: 1;
		stroke-linejoin: round;
	}

	.turn code {
		padding: 0 0.25rem;
		overflow-wrap: anywhere;
		border: 1px solid var(--ink);
		border-left: 5px solid var(--service);
		border-radius: 4px;
		background: var(--soft);
		line-height: 1.4;
	}

	.turn .here code {
		box-shadow: 0 0 0 1px var(--ink);
		font-weight: 600;
	}

	.turn span {
		color: var(--ink-2);
		font-size: 0.75rem;
	}

	.answers {
		display: flex;
		flex-wrap: wrap;
		align-items: flex-end;
		gap: 0.25rem 0.5rem;
		padding: 0 0.375rem;
	}

	.answers li {
		display: grid;
		justify-items: center;
		min-width: 1.875rem;
	}

	.answers i {
		display: grid;
		place-items: center;
		width: 1.875rem;
		border: 1px solid var(--outline);
		background: var(--soft);
		font: 600 0.75rem/1 var(--mono);
	}
</style>
