const js = require('@eslint/js');
const globals = require('globals');

module.exports = [
  js.configs.recommended,
  // The page finds control characters in keys and values in order to show them.
  { rules: { 'no-control-regex': 'off' } },
  { files: ['src/*/resources/**'], languageOptions: { globals: globals.browser } },
  {
    files: ['src/test/node/**', 'src/test/tools/**'],
    languageOptions: { sourceType: 'commonjs', globals: globals.node },
  },
];
