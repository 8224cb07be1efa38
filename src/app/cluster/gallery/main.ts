import { mount } from 'svelte';
import { LAZY_CLUSTER_TEXTS } from '../../settings/texts.ts';
import Gallery from './Gallery.svelte';

await Promise.all(Object.values(LAZY_CLUSTER_TEXTS).map((texts) => texts.request()));
mount(Gallery, { target: document.getElementById('gallery')! });
