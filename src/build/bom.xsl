<?xml version="1.0" encoding="UTF-8"?>
<!-- Reduces the build's CycloneDX bill of materials to what a package has, with the licences that apply today. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform"
    xmlns:bom="http://cyclonedx.org/schema/bom/1.6" xmlns="http://cyclonedx.org/schema/bom/1.6"
    exclude-result-prefixes="bom">
  <!-- The names of its jars, each after a blank. -->
  <xsl:param name="packed" />
  <xsl:param name="name" />
  <xsl:param name="type" />
  <xsl:param name="version" />
  <xsl:param name="group" />
  <xsl:param name="akka-protobuf" />

  <xsl:template match="@*|node()">
    <xsl:copy>
      <xsl:apply-templates select="@*|node()" />
    </xsl:copy>
  </xsl:template>

  <xsl:template match="bom:metadata">
    <metadata>
      <component type="{$type}">
        <group><xsl:value-of select="$group" /></group>
        <name><xsl:value-of select="$name" /></name>
        <version><xsl:value-of select="$version" /></version>
        <xsl:copy-of select="bom:component/bom:licenses" />
      </component>
    </metadata>
  </xsl:template>

  <xsl:template match="bom:components/bom:component">
    <xsl:variable name="classifier" select="substring-before(substring-after(bom:purl, 'classifier='), '&amp;')" />
    <xsl:variable name="jar" select="concat(' ', bom:name, '-', bom:version, substring('-', 1, $classifier != ''), $classifier)" />
    <!-- The tools' jars have no version in their names, and one of AWS's has the name of one of JetBrains'. -->
    <xsl:if test="contains($packed, concat($jar, '.jar'))
        or contains($packed, concat(' ', bom:name, '.jar')) and bom:group != 'org.jetbrains'">
      <xsl:copy>
        <xsl:apply-templates select="@*|node()" />
        <xsl:apply-templates select="bom:name" mode="within" />
      </xsl:copy>
    </xsl:if>
  </xsl:template>

  <!-- Only this release is known to have passed its Change Date; see NOTICE. -->
  <xsl:template match="bom:component[bom:group = 'com.typesafe.akka' and bom:version = '2.8.5']/bom:licenses">
    <licenses><license acknowledgement="concluded"><id>Apache-2.0</id></license></licenses>
  </xsl:template>

  <!-- Its POM says only "BSD", and its text has three clauses. -->
  <xsl:template match="bom:component[bom:name = 'paranamer']/bom:licenses">
    <licenses><license acknowledgement="concluded"><id>BSD-3-Clause</id></license></licenses>
  </xsl:template>

  <!-- What a jar includes although its POM does not say so. -->
  <xsl:template match="bom:name" mode="within" />

  <xsl:template match="bom:name[starts-with(., 'akka-protobuf')]" mode="within">
    <components>
      <component type="library">
        <name>protobuf-java</name>
        <version><xsl:value-of select="$akka-protobuf" /></version>
        <licenses><license><id>BSD-3-Clause</id></license></licenses>
        <purl>pkg:maven/com.google.protobuf/protobuf-java@<xsl:value-of select="$akka-protobuf" /></purl>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'leveldbjni-all']" mode="within">
    <components>
      <component type="library">
        <name>leveldb</name>
        <licenses><license><id>BSD-3-Clause</id></license></licenses>
      </component>
      <component type="library">
        <name>snappy</name>
        <licenses><license><id>BSD-3-Clause</id></license></licenses>
      </component>
      <component type="library">
        <name>hawtjni-runtime</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'htm']" mode="within">
    <components>
      <component type="library">
        <name>preact</name>
        <licenses><license><id>MIT</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'okhttp-jvm']" mode="within">
    <components>
      <component type="library">
        <name>public-suffix-list</name>
        <licenses><license><id>MPL-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'netty-tcnative-boringssl-static']" mode="within">
    <components>
      <component type="library">
        <name>boringssl</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
      <component type="library">
        <name>apr</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'conscrypt-openjdk-uber']" mode="within">
    <components>
      <component type="library">
        <name>boringssl</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'netty-common']" mode="within">
    <components>
      <component type="library">
        <name>jctools-core</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'nimbus-jose-jwt']" mode="within">
    <components>
      <component type="library">
        <name>gson</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <xsl:template match="bom:name[. = 'third-party-jackson-core']" mode="within">
    <components>
      <component type="library">
        <name>jackson-core</name>
        <licenses><license><id>Apache-2.0</id></license></licenses>
      </component>
    </components>
  </xsl:template>

  <!-- The build modifies these jars (see NOTICE), so the published hashes do not fit them. -->
  <xsl:template match="bom:component[starts-with(bom:name, 'akka-') or starts-with(bom:name, 'scala-')]/bom:hashes" />

  <!-- Who asked for which library is of the server's graph, and would name jars that are not here. -->
  <xsl:template match="bom:dependencies" />
</xsl:stylesheet>
