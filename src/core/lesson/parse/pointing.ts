// Reads a prediction that's answered by pointing at the diagram.
import type { Choice, Pointing } from '../lesson-types.ts';
import { splitChoice } from '../questions/choice-text.ts';
import type { YamlBlock } from '../yaml/yaml-block.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';
import { checkedMachine, checkedService } from './names.ts';

/** The keys that only a prediction with `point` can have. */
export const POINTING_KEYS = ['of', 'because', 'neither'] as const;

const EXAMPLES = { node: '[mgr1, wrk1]', replica: '[web.1, web.2]', side: '[mgr1 wrk1, mgr2 mgr3]' };

export function readPointing(
	yaml: YamlBlock,
	machines: readonly string[],
	render: (markdown: string) => string
): { point: Pointing; choices: Choice[] } {
	const at = yaml.node('point').oneOf('something to point at', ['node', 'replica', 'side'] as const);
	const [of, neither, listed] = [yaml.node('of'), yaml.node('neither'), yaml.node('choices')];
	if (at === 'side' && of.isGiven) of.fail("`point: side` isn't about one service, so it can't have `of`.");
	if (at !== 'side' && !of.isGiven) yaml.fail('point', `\`point: ${at}\` needs its service, such as \`of: web\`.`);
	if (at !== 'side' && neither.isGiven) neither.fail('`neither` is only for `point: side`.');
	if (yaml.node('order').isGiven)
		yaml.fail('order', "the choices of `point` keep their order, so it can't have `order`.");
	const service = at === 'side' ? '' : checkedService(of.string(), of);
	const because = render(yaml.need('because', 'explain the rule that decides'));

	function namesIn(text: string, item: YamlNode): string[] {
		if (at === 'side') return text.split(/[\s,]+/).map((name) => checkedMachine(name, item, machines));
		if (at === 'node') return [checkedMachine(text, item, machines)];
		const isReplica = text.startsWith(`${service}.`) && /^[1-9]\d*$/.test(text.slice(service.length + 1));
		return isReplica ? [text] : item.fail(`\`${text}\` isn't a replica of \`${service}\`, such as \`${service}.1\`.`);
	}

	const named = new Set<string>();
	function rowOf(item: YamlNode): { right: boolean; names: string[] } {
		const { right, say, because: own } = splitChoice(item.string());
		if (own !== '') item.fail('the choices of `point` share one reason. Write it in `because`.');
		const names = namesIn(say.trim(), item);
		for (const name of names) if (named.size === named.add(name).size) item.fail(`\`${name}\` is in two choices.`);
		return { right, names };
	}

	const all = at === 'node' ? machines.map((name) => ({ right: false, names: [name] })) : [];
	const rows = listed.isGiven ? listed.list().map(rowOf) : all;
	if (rows.length < 2) listed.fail(`\`choices\` must be a list of at least two answers, such as \`${EXAMPLES[at]}\`.`);
	const choices = rows.map(({ right, names }) => ({ html: render(`\`${names.join('` + `')}\``), right, because }));
	const targets = rows.map(({ names }) => names);
	if (neither.isGiven) {
		const { right, say } = splitChoice(neither.string());
		choices.push({ html: render(say), right, because });
		targets.push([]);
	}
	return { point: { at, service, targets }, choices };
}
