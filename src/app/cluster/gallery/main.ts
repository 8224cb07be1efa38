import { mount } from 'svelte';
import { CLUSTER_WORDS } from '../../page/settings/texts.ts';
import Gallery from './Gallery.svelte';

await Promise.all(Object.values(CLUSTER_WORDS).map((words) => words.request()));
mount(Gallery, { target: document.getElementById('gallery')! });
