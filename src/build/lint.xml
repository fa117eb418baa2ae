<?xml version="1.0" encoding="UTF-8"?>
<!--
  Compiles sources once more with javac's warnings, Error Prone and NullAway, against the classes of the main build.
  pom.xml runs it. The property akkad.lint.files narrows it to some files, with commas between them.
-->
<project name="lint" default="lint">
  <property name="akkad.lint.files" value="**/*.java" />
  <property name="work" location="${project.build.directory}/lint" />
  <!-- House style: one-line Javadoc with its @param in the same line, SortedMap, and before or without parentheses. -->
  <property name="off" value="-Xep:MissingSummary:OFF -Xep:InvalidInlineTag:OFF -Xep:InvalidParam:OFF
      -Xep:JdkObsolete:OFF -Xep:OperatorPrecedence:OFF -Xep:EnumOrdinal:OFF -Xep:JavaLangClash:OFF" />
  <!-- Matters of taste, in which the sources differ. -->
  <property name="taste" value="-Xep:UnnamedVariable:OFF -Xep:IfChainToSwitch:OFF -Xep:RefactorSwitch:OFF
      -Xep:InlineFormatString:OFF -Xep:AnnotateFormatMethod:OFF -Xep:BoxingComparator:OFF -Xep:ExposedPrivateType:OFF
      -Xep:JUnitMethodInvoked:OFF -Xep:ListRemoveAmbiguous:OFF -Xep:MixedMutabilityReturnType:OFF" />

  <macrodef name="compile">
    <attribute name="sources" />
    <attribute name="classpathref" />
    <attribute name="checks" />
    <sequential>
      <javac srcdir="${basedir}" includes="${akkad.lint.files}" sourcepath="" destdir="${work}"
          classpathref="@{classpathref}" release="${maven.compiler.release}" encoding="UTF-8" debug="true"
          includeantruntime="false" includeDestClasses="false" createMissingPackageInfoClass="false">
        <exclude name=".*/**" />
        <exclude name="target/**" />
        <filename name="@{sources}/**" />
        <compilerarg line="-Xlint:all,-processing,-serial,-classfile -Werror -proc:none" />
        <compilerarg line="-XDcompilePolicy=simple --should-stop=ifError=FLOW -processorpath" />
        <compilerarg pathref="maven.plugin.classpath" />
        <compilerarg value="-Xplugin:ErrorProne ${off} ${taste} @{checks}" />
      </javac>
    </sequential>
  </macrodef>

  <target name="lint">
    <delete dir="${work}" />
    <mkdir dir="${work}" />
    <compile sources="src/build/java" classpathref="maven.compile.classpath"
        checks="-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true" />
    <compile sources="src/main/java" classpathref="maven.compile.classpath"
        checks="-Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true" />
    <compile sources="src/test/java" classpathref="maven.test.classpath" checks="-Xep:NullAway:OFF" />
  </target>
</project>
