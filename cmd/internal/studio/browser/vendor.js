// Rebuilds ../web/vendor/codemirror.js and its licence file from the versions in
// package-lock.json: npm ci && npm run vendor

import { buildSync } from 'esbuild';
import { readFileSync, writeFileSync } from 'node:fs';

const vendor = '../web/vendor/';
const read = (file) => readFileSync(file, 'utf8');

const { metafile } = buildSync({
  stdin: { contents: read(vendor + 'codemirror.d.ts'), resolveDir: '.' },
  outfile: vendor + 'codemirror.js',
  bundle: true,
  minify: true,
  format: 'esm',
  metafile: true,
});

const packages = new Set(Object.keys(metafile.inputs).flatMap((file) => file.match(/^node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
const licences = [...packages].sort().map((dir) => {
  const { name, version } = JSON.parse(read(dir + '/package.json'));
  return `${name} ${version}\n\n${read(dir + '/LICENSE').trim()}\n`;
});
writeFileSync(vendor + 'LICENSE.codemirror', licences.join('\n----\n\n'));
