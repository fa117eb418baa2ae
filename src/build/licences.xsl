<?xml version="1.0" encoding="UTF-8"?>
<!-- Lists the libraries of a CycloneDX bill of materials with their licences. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform"
    xmlns:bom="http://cyclonedx.org/schema/bom/1.6">
  <xsl:output method="text" />

  <xsl:template match="/">
    <xsl:text>The libraries in this package, with their licences.&#10;</xsl:text>
    <xsl:text>The jars of Akka and Scala are modified.&#10;</xsl:text>
    <xsl:text>Akka 2.8.5 has since become Apache 2.0: see NOTICE.&#10;&#10;</xsl:text>
    <xsl:for-each select="bom:bom/bom:components/bom:component">
      <xsl:sort select="bom:purl" />
      <xsl:value-of select="concat(bom:group, ':', bom:name, ':', bom:version)" />
      <xsl:for-each select="bom:licenses//*[self::bom:id or self::bom:name or self::bom:expression or self::bom:url]">
        <xsl:value-of select="concat('  ', .)" />
      </xsl:for-each>
      <xsl:text>&#10;</xsl:text>
    </xsl:for-each>
  </xsl:template>
</xsl:stylesheet>
