import { readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { namesIn, shortNames, type Judge } from '../short-names.ts';
import { minified } from '../syntax.ts';
import { withoutFeatures } from './features.ts';
import { withoutUnusedMembers, withoutUnusedMethods, withoutUnusedVariables } from './unused.ts';

const API = '@xterm/xterm/typings/xterm.d.ts';
const ADD_ONS = ['@xterm/addon-fit/lib/addon-fit.mjs', '@xterm/addon-unicode11/lib/addon-unicode11.mjs'];
/** Methods that the language or the browser calls. */
const CALLED = ['constructor', 'handleEvent', 'next', 'then', 'toJSON', 'toString', 'valueOf'];

/**
 * xterm comes as one bundle, with long names and with helpers from VS Code that it never calls. This shortens the names, and
 * removes the helpers and the methods that the page doesn't mention.
 * @param folder has all the code that uses xterm
 */
export function slimXterm(folder: string): Plugin {
	return {
		name: 'swarmlab-slim-xterm',
		apply: 'build',
		transform: {
			filter: { id: /[\\/]@xterm[\\/]xterm[\\/].*\.mjs$/ },
			handler(given) {
				const { resolve } = createRequire(import.meta.url);
				const own = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
					/\.(ts|svelte)$/.test(name)
				);
				const users = [...own.map((name) => join(folder, name)), ...ADD_ONS.map((file) => resolve(file))];
				const used = new Set([...CALLED, ...namesIn(users)]);
				let code = withoutFeatures(minified(given), used);
				// What's removed may have been the last to use something else.
				for (let before = Infinity; code.length < before;) {
					before = code.length;
					code = minified(withoutUnusedVariables(withoutUnusedMembers(withoutUnusedMethods(code, used))));
				}
				const outside = [...CALLED, ...namesIn([API, ...ADD_ONS].map((file) => resolve(file)))];
				return { code: shortNames(code, outside, members)(code), map: null };
			}
		}
	};
}

const members: Judge = (node, parent) => {
	const isOwn = node.type === 'MemberExpression' && node.object.type === 'ThisExpression';
	const isSet = parent.type === 'AssignmentExpression' && parent.left === node;
	return parent.type === 'ClassBody' || (isOwn && isSet) ? 'shorten' : undefined;
};
