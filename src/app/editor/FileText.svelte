<!-- @component Edits one file, and lists its problems below the text. The `file` prop is only read on creation. -->
<script lang="ts" module>
	import type { EditorState } from '@codemirror/state';
	import type { OpenFile } from '../simulation/session/open-file.svelte.ts';

	/** Saved editor states (cursor and undo history) of the files in background tabs. */
	const savedStates = new WeakMap<OpenFile, EditorState>();
	/** Debounce between the last keystroke and validation, in real ms. */
	const CHECK_MS = 600;
	/** Files with more characters than this aren't validated. */
	const MAX_CHECKED_LENGTH = 200_000;
</script>

<script lang="ts">
	import { onMount, tick, untrack } from 'svelte';
	import { eraOf } from '../../core/era/eras.ts';
	import { MAX_FILE_LENGTH } from '../../core/world/file-inputs.ts';
	import type { Session } from '../simulation/session/session.svelte.ts';
	import { useSettings } from '../settings/settings.svelte.ts';
	import { stackCompletion } from './completion.ts';
	import EditorKeys from './EditorKeys.svelte';
	import { isStackFile, kindOf } from './file-kind.ts';
	import { findLookalikes } from '../../core/formats/lookalikes.ts';
	import { withoutSpoilers } from './held-back.ts';
	import { VIM } from './lazy.ts';
	import ProblemList from './ProblemList.svelte';
	import { problemsOf, type Problem } from './problems.ts';
	import { TextEditor } from './text-editor.ts';
	import { useEditorTexts } from './texts.ts';

	interface Props {
		session: Session;
		file: OpenFile;
		text: string;
		/** Called when an edit is rejected because the file would be too long. */
		ontoolong: () => void;
	}

	let { session, file: given, text, ontoolong }: Props = $props();
	const file = untrack(() => given);
	const settings = useSettings();
	const hintId = $props.id();
	const texts = useEditorTexts();
	let t = $derived(texts());
	let kind = $derived(kindOf(file.path, text));
	let place: HTMLElement;
	let editor = $state.raw<TextEditor>();
	/** The latest validation result, and the text that it applies to. */
	let checked = $state.raw<{ text: string; problems: Problem[]; isStack: boolean }>();

	let isVi = $derived(file.vi !== undefined);
	let vim = $derived(isVi ? VIM.current : undefined);
	let vimKeys = $derived(vim?.vimKeys({ files: session.files, file, quit: () => void quitVi() }));

	async function quitVi(): Promise<void> {
		const { files, terminals } = session;
		files.discard(file);
		const terminal = files.quitVi(file) ?? terminals.shown;
		if (files.tabs.length === 1) files.hide();
		terminals.show(terminal);
		await tick();
		if (!settings.hasTouch) terminals.screens.focus(terminal);
	}

	onMount(() => {
		const made = (editor = new TextEditor(place, text, savedStates.get(file)));
		return () => {
			savedStates.set(file, made.close());
			session.files.saveNow();
		};
	});

	$effect(() => {
		const { era, client = era } = session.initial!.recording;
		editor?.configure({
			kind,
			label: t.textOf(file.path, file.machine),
			describedBy: hintId,
			placeholder: t.placeholder,
			phrases: t.phrases,
			completion: stackCompletion(file.path, eraOf(client).capabilities.compose.newest, t.ignoredShort),
			vim: vimKeys,
			allows: (length) => length <= MAX_FILE_LENGTH || (ontoolong(), false),
			onType: (typed) => session.files.type(file, vim?.withLastNewline(typed) ?? typed),
			onSave: () => session.files.saveNow()
		});
	});

	$effect(() => {
		editor?.show(vim?.withoutLastNewline(text) ?? text);
		editor?.mark(file.marked);
	});

	$effect(() => {
		if (!editor || !session.files.wantsFocus || (isVi && !vim)) return;
		session.files.wantsFocus = false;
		editor.focus();
	});

	// Validation also depends on variables and other files, so it reruns when the cluster changes. The timer throttles
	// those reruns.
	let timer: ReturnType<typeof setTimeout> | undefined;
	const checkSoon = (ms: number): void => void (timer ??= setTimeout(() => void check(), ms));
	$effect(() => {
		void [text, t, Object.keys(session.notes.answers).length];
		checkSoon(untrack(() => checked) ? CHECK_MS : 0);
		return () => (timer = void clearTimeout(timer));
	});
	$effect(() => session.files.watch(() => checkSoon(CHECK_MS)));

	async function check(): Promise<void> {
		timer = undefined;
		if (editor?.isCompleting) return checkSoon(CHECK_MS);
		const seen = text;
		const { machine, path } = file;
		const isChecked = seen.length <= MAX_CHECKED_LENGTH && /^[^\S\n\r\u2028\u2029]*[^\s#]/m.test(seen.slice(0, 10_000));
		const findings =
			isChecked && isStackFile(path, seen)
				? // Ignore errors: a stopped simulation or a failed module load is reported elsewhere.
					await session.call('checkStack', { machine, path }, seen, session.facts.pastView?.t).catch(() => undefined)
				: undefined;
		// Discard the result if the editor was closed or the text changed in the meantime.
		if (!place || seen !== text) return;
		const ahead = session.initial?.lesson?.steps.slice(Math.max(0, session.facts.cluster.step.number - 1)) ?? [];
		const told = withoutSpoilers(findings ?? [], ahead, session.notes.answers);
		const problems = problemsOf(seen, isChecked ? findLookalikes(seen, kind) : [], told, machine, t);
		const next = { text: seen, problems, isStack: findings !== undefined };
		if (JSON.stringify(next) === JSON.stringify(checked)) return;
		checked = next;
		editor?.underline(problems);
	}

	function replace({ odd = [] }: Problem): void {
		// Search again, because the text may have changed since it was validated.
		editor?.replace(findLookalikes(text, kind).filter(({ cause }) => cause === odd[0]?.cause));
		editor?.focus();
	}
</script>

<div
	class="text"
	bind:this={place}
	onfocusin={() => (session.terminals.isBehindEditor = true)}
	onfocusout={() => queueMicrotask(() => session.files.saveNow())}
></div>
<p class={['hint', { 'visually-hidden': settings.hasTouch && !isVi }]} id={hintId}>
	{isVi ? t.vimKeys(':wq', ':q!') : t.leave}
</p>
<ProblemList
	problems={checked?.problems ?? []}
	isStack={checked?.isStack ?? false}
	onchoose={({ line }) => editor?.goTo(line)}
	onreplace={replace}
/>
{#if settings.hasTouch && editor}<EditorKeys {editor} vimKey={vim?.vimKey} />{/if}

<style>
	.text {
		position: relative;
		flex: 1;
		min-height: 3rem;
		overflow: hidden;
	}

	/*
	 * The hint only shows while the editor has the focus. It's placed above the problem list, so that hiding it doesn't
	 * move the list during a click.
	 */
	.hint {
		display: none;
		padding: 0.125rem 0.75rem;
		border-top: 1px solid var(--line);
		color: var(--ink-3);
		font-size: 0.75rem;
	}

	.text:focus-within + .hint {
		display: block;
	}
</style>
