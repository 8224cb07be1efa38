import { parseHTML } from 'linkedom';
import { render } from 'svelte/server';
import { expect, it } from 'vitest';
import { spokenText } from '../../../../src/app/course/lesson/announcer.svelte.ts';
import Options from '../../../../src/app/course/lesson/questions/Options.svelte';

it("reads a question's choices one by one, without their keys", () => {
	const choices = ['mgr1', 'wrk1', 'wrk2'].map((html) => ({ html }));
	const { body } = render(Options, { props: { label: '', choices, order: [0, 1, 2], pick: () => {} } });
	const { document } = parseHTML(`<div id="block"><section><p>Predict</p><h2>Where?</h2>${body}</section></div>`);
	expect(spokenText(document.getElementById('block')!).split('\n')).toEqual([
		'Predict',
		'Where?',
		'mgr1',
		'wrk1',
		'wrk2'
	]);
});
