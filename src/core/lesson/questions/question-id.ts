import type { Step } from '../lesson-types.ts';
import type { YamlBlock } from '../yaml/yaml-block.ts';

/**
 * Returns the ID under which a question's answers are stored. Defaults to the block type and a counter: `predict`,
 * `predict-2` and so on.
 */
export function questionId(yaml: YamlBlock, type: string, { blocks }: Step): string {
	const before = blocks.filter((block) => block.type === type).length;
	const id = String(yaml.get('id') ?? (before === 0 ? type : `${type}-${before + 1}`));
	if (!/^[a-z][a-z0-9-]*$/.test(id))
		yaml.fail('id', '`id` must start with a letter and can contain lower-case letters, digits and hyphens.');
	const other = blocks.find((block) => 'id' in block && block.id === id);
	if (other) {
		const what = other.type === 'predict' ? 'prediction' : other.type;
		yaml.fail('id', `another ${what} in this step already has the ID \`${id}\`. Give each of them its own \`id\`.`);
	}
	return id;
}
