import { expect, it } from 'vitest';
import { YamlNode } from '../../../src/core/lesson/yaml/yaml-node.ts';

const TEXT = `# name: a comment
script: |

  name: not a key
  - not an item
"name": web
items:
  - nested:
      - a
  - &shared { x: 1,
      y: 2 }
  - *shared
  - >
    folded
empty:
last: 1
`;

it('finds the line of each key and list item', () => {
	const root = YamlNode.parse(TEXT, 'a.yaml');
	expect(root.entries().map(([, { line }]) => line)).toEqual([2, 6, 7, 15, 16]);
	expect(root.get('script').textLine).toBe(4);
	const items = root.get('items').items();
	expect(items.map(({ line }) => line)).toEqual([8, 10, 12, 13]);
	expect(items.map((item) => item.get('y').line)).toEqual([8, 11, 12, 13]);
});

it('reports errors with their line in the enclosing file', () => {
	expect(() => YamlNode.parse(TEXT, 'en.md', 101).get('name').number()).toThrow('en.md:106: this must be a number');
	expect(() => YamlNode.parse('a: 1\na: 2', 'en.md', 101)).toThrow("en.md:102: this isn't valid YAML");
});
