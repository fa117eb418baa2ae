/**
 * What a member is started with, after its flags are validated. Start with {@link
 * dev.akkad.member.settings.MemberSettings}.
 */
@NullMarked
package dev.akkad.member.settings;

import org.jspecify.annotations.NullMarked;
