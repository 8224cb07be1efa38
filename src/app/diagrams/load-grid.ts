import type { Component } from 'svelte';
import type { ReplicasViewModel } from '../../core/view/replicas.ts';
import { retried } from '../retried.ts';
import type { DrawnProps } from './diagram-props.ts';

type Grid = Component<DrawnProps<ReplicasViewModel>>;

/** The form of the Replicas diagram for large clusters. Most readers never see one, so it isn't a part of the page. */
let grid: Grid | undefined;

export function loadedGrid(): Grid | undefined {
	return grid;
}

export async function loadGrid(): Promise<Grid> {
	return (grid ??= (await retried(() => import('./ReplicasGrid.svelte'))).default);
}
