// Checks the names in a drawn goal or a pointing question. `at` is the place to report a mistake at.
import { unknownWord } from '../lesson-error.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';

/** Docker's rule for the names of services. */
const NAME = /^[a-zA-Z\d][\w.-]*$/;

/** @param machines empty if the lesson's cluster has a mistake of its own */
export function checkedMachine(name: string, at: YamlNode, machines: readonly string[]): string {
	const isKnown = machines.length > 0 ? machines.includes(name) : NAME.test(name);
	return isKnown ? name : at.fail(unknownWord(`this lesson has no machine \`${name}\``, name, machines));
}

export const checkedService = (name: string, at: YamlNode): string =>
	NAME.test(name)
		? name
		: at.fail(`\`${name}\` can't be the name of a service. Write one such as \`web\` or \`shop_web\`.`);
