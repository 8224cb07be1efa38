/** The built worker begins with this file. */
import { LOADER, SCRIPT, type Catalog } from './catalog.ts';
import { Loader } from './loader.ts';

/** The build puts it in. */
declare const CATALOG: Catalog;

const script = (Reflect.get(globalThis, SCRIPT) as string | undefined) ?? location.href;

Reflect.set(
	globalThis,
	LOADER,
	new Loader(CATALOG, {
		now: (name) => importScripts(new URL(name, script)),
		soon: (name) => import(/* @vite-ignore */ new URL(name, script).href),
		clock: () => performance.now()
	})
);
