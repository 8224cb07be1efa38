import { CLUSTER_TEXTS } from './narration/cluster-texts.ts';
import type * as Authoring from './en/authoring.ts';
import type * as Cluster from './en/cluster.ts';
import type * as Compare from './en/compare.ts';
import type * as Connect from './en/connect.ts';
import type * as Diagnosis from './en/diagnosis.ts';
import type * as Editor from './en/editor.ts';
import type * as FaultCards from './en/fault-cards.ts';
import type * as Incident from './en/incident.ts';
import type * as Observations from './en/observations.ts';
import type * as Obstacle from './en/obstacle.ts';
import type * as Page from './en/page.ts';
import type * as Preview from './en/preview.ts';
import type * as Report from './en/test-report.ts';
import type * as Turn from './en/turn.ts';
import { folderOf, LANGUAGES, type Language } from '../core/locale/languages.ts';

type Texts = typeof Page &
	typeof Preview &
	typeof Authoring &
	typeof Diagnosis &
	typeof Obstacle &
	typeof Compare &
	typeof Editor &
	typeof FaultCards &
	typeof Incident &
	typeof Observations &
	typeof Report &
	typeof Turn &
	typeof Connect;

const loaded = new Map<Language, Texts>();

/** Loads the texts of all languages. Only used in Node; the page loads each language on demand. */
export async function loadLanguages(): Promise<void> {
	for (const language of LANGUAGES) {
		const modules = await Promise.all<object>([
			import(`./${folderOf(language, 'page.ts')}/page.ts`),
			import(`./${folderOf(language, 'preview.ts')}/preview.ts`),
			import(`./${folderOf(language, 'authoring.ts')}/authoring.ts`),
			import(`./${folderOf(language, 'cluster.ts')}/cluster.ts`),
			import(`./${folderOf(language, 'diagnosis.ts')}/diagnosis.ts`),
			import(`./${folderOf(language, 'obstacle.ts')}/obstacle.ts`),
			import(`./${folderOf(language, 'compare.ts')}/compare.ts`),
			import(`./${folderOf(language, 'editor.ts')}/editor.ts`),
			import(`./${folderOf(language, 'fault-cards.ts')}/fault-cards.ts`),
			import(`./${folderOf(language, 'incident.ts')}/incident.ts`),
			import(`./${folderOf(language, 'observations.ts')}/observations.ts`),
			import(`./${folderOf(language, 'test-report.ts')}/test-report.ts`),
			import(`./${folderOf(language, 'turn.ts')}/turn.ts`),
			import(`./${folderOf(language, 'connect.ts')}/connect.ts`)
		]);
		const { cluster, ...texts } = Object.assign({}, ...modules) as Texts & typeof Cluster;
		loaded.set(language, texts);
		CLUSTER_TEXTS[language] = cluster;
	}
}

export function textsIn(language: Language): Texts {
	const texts = loaded.get(language);
	if (!texts) throw new Error('call loadLanguages() first');
	return texts;
}
