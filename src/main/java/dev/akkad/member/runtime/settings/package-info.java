/**
 * What a member is started with, after its flags are validated. Start with {@link
 * dev.akkad.member.runtime.settings.MemberSettings}.
 */
@NullMarked
package dev.akkad.member.runtime.settings;

import org.jspecify.annotations.NullMarked;
