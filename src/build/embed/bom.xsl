<?xml version="1.0" encoding="UTF-8"?>
<!-- Reduces the build's CycloneDX bill of materials to the jars that akkad-embed packs. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform"
    xmlns:bom="http://cyclonedx.org/schema/bom/1.6" xmlns="http://cyclonedx.org/schema/bom/1.6"
    exclude-result-prefixes="bom">
  <xsl:param name="packed" />
  <xsl:param name="group" />

  <xsl:template match="@*|node()">
    <xsl:copy>
      <xsl:apply-templates select="@*|node()" />
    </xsl:copy>
  </xsl:template>

  <xsl:template match="bom:metadata">
    <metadata>
      <component type="library">
        <group><xsl:value-of select="$group" /></group>
        <name>akkad-embed</name>
        <xsl:copy-of select="bom:component/bom:version | bom:component/bom:licenses" />
      </component>
    </metadata>
  </xsl:template>

  <xsl:template match="bom:components/bom:component">
    <xsl:if test="contains($packed, concat(' ', bom:name, '-', bom:version, '.jar'))">
      <xsl:copy>
        <xsl:apply-templates select="@*|node()" />
      </xsl:copy>
    </xsl:if>
  </xsl:template>

  <!-- The build modifies these jars (see NOTICE), so the published hashes do not fit them. -->
  <xsl:template match="bom:component[starts-with(bom:name, 'akka-') or starts-with(bom:name, 'scala-')]/bom:hashes" />

  <!-- Who asked for which library is of the server's graph, and would name jars that are not here. -->
  <xsl:template match="bom:dependencies" />
</xsl:stylesheet>
