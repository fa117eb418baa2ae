<?xml version="1.0" encoding="UTF-8"?>
<!--
  Writes the version of this build, which is what deploy/version prints. That script needs no Java, and this one no
  shell. pom.xml runs it, with the properties that it uses.
-->
<project name="version" default="write" xmlns:if="ant:if" xmlns:unless="ant:unless">
  <property environment="env" />

  <macrodef name="git">
    <attribute name="line" />
    <attribute name="property" />
    <sequential>
      <exec executable="git" dir="${basedir}" outputproperty="@{property}" discardError="true"
          failifexecutionfails="false">
        <arg line="@{line}" />
      </exec>
    </sequential>
  </macrodef>

  <!-- A file that is right keeps its date: a new one would rebuild the jar, and with it the class-data archives. -->
  <macrodef name="update">
    <attribute name="file" />
    <sequential>
      <local name="current" />
      <condition property="current">
        <resourcesmatch>
          <file file="@{file}" />
          <string value="${akkad.build}&#10;" />
        </resourcesmatch>
      </condition>
      <echo file="@{file}" message="${akkad.build}&#10;" unless:set="current" />
    </sequential>
  </macrodef>

  <target name="given">
    <condition property="akkad.build" value="${env.AKKAD_VERSION}">
      <and>
        <isset property="env.AKKAD_VERSION" />
        <length string="${env.AKKAD_VERSION}" when="greater" length="0" />
      </and>
    </condition>
    <loadfile property="akkad.build" srcfile="${basedir}/VERSION" quiet="true">
      <filterchain>
        <striplinebreaks />
      </filterchain>
    </loadfile>
    <condition property="akkad.build" value="${project.version}">
      <not>
        <contains string="${project.version}" substring="-SNAPSHOT" />
      </not>
    </condition>
  </target>

  <target name="snapshot" depends="given" unless="akkad.build">
    <git line="rev-parse --is-shallow-repository" property="git.shallow" />
    <condition property="git.history">
      <and>
        <available file="${basedir}/.git" />
        <equals arg1="${git.shallow}" arg2="false" />
      </and>
    </condition>
    <sequential if:set="git.history">
      <git line="rev-list --count HEAD" property="git.count" />
      <git line="rev-parse HEAD" property="git.hash" />
      <property name="git.position" value="${git.count}+g${git.hash}" />
    </sequential>
    <sequential unless:set="git.history">
      <echo message="without git's full history this build sorts before all others; set AKKAD_VERSION" />
      <property name="git.position" value="0" />
    </sequential>
    <loadresource property="akkad.build">
      <string value="${project.version}~${git.position}" />
      <filterchain>
        <replacestring from="-SNAPSHOT" to="" />
        <replaceregex pattern="(\+g.{7}).*" replace="\1" />
      </filterchain>
    </loadresource>
  </target>

  <target name="write" depends="snapshot">
    <fail message="'${akkad.build}' is no version: begin with a digit, and use letters, digits, '.', '+' and '~'">
      <condition>
        <not>
          <matches string="${akkad.build}" pattern="^[0-9][0-9A-Za-z.+~]*$" />
        </not>
      </condition>
    </fail>
    <mkdir dir="${project.build.outputDirectory}/dev/akkad/member/membership/version" />
    <update file="${project.build.directory}/version" />
    <update file="${project.build.outputDirectory}/dev/akkad/member/membership/version/version.txt" />
  </target>
</project>
