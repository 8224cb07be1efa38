import { createRequire } from 'node:module';
import type { Plugin } from 'vite';
import { namesIn, shortNames, type Judge } from '../short-names.ts';
import { minified } from '../syntax.ts';
import { withoutUnusedMethods, withoutUnusedVariables } from './unused.ts';

/** What may use xterm's members: its API, and the add-on that also uses private ones. */
const USERS = ['@xterm/xterm/typings/xterm.d.ts', '@xterm/addon-fit/lib/addon-fit.mjs'];
/** Methods that the language or the browser calls. */
const CALLED = ['constructor', 'handleEvent', 'next', 'then', 'toJSON', 'toString', 'valueOf'];

/**
 * xterm comes as one bundle, with long names and with helpers from VS Code that it never calls. This shortens the names and
 * removes the helpers. All of its API stays.
 */
export function slimXterm(): Plugin {
	return {
		name: 'swarmlab-slim-xterm',
		apply: 'build',
		transform: {
			filter: { id: /[\\/]@xterm[\\/]xterm[\\/].*\.mjs$/ },
			handler(given) {
				const { resolve } = createRequire(import.meta.url);
				const used = new Set([...CALLED, ...namesIn(USERS.map((file) => resolve(file)))]);
				let code = minified(given);
				// What's removed may have been the last to use something else.
				for (let before = Infinity; code.length < before;) {
					before = code.length;
					code = minified(withoutUnusedVariables(withoutUnusedMethods(code, used)));
				}
				return { code: shortNames(code, used, members)(code), map: null };
			}
		}
	};
}

const members: Judge = (node, parent) => {
	const isOwn = node.type === 'MemberExpression' && node.object.type === 'ThisExpression';
	const isSet = parent.type === 'AssignmentExpression' && parent.left === node;
	return parent.type === 'ClassBody' || (isOwn && isSet) ? 'shorten' : undefined;
};
