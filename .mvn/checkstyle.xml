<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="severity" value="error"/>
  <module name="FileTabCharacter"/>
  <module name="NewlineAtEndOfFile"/>
  <module name="LineLength">
    <property name="max" value="120"/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="\s+$"/>
    <property name="message" value="Trailing white space."/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="rawPadding"/>
    <property name="format" value="\.(pad\d|reserved2)\((?!(\(short\) )?0\))"/>
    <property name="message" value="Padding may only be cleared. Name the field in the schema, and use NamedFields."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="rawPadding"/>
    <property name="files" value="src[\\/]test"/>
  </module>
  <module name="TreeWalker">
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="RedundantModifier"/>
    <module name="ModifierOrder"/>
    <module name="NeedBraces"/>
    <module name="LeftCurly"/>
    <module name="RightCurly"/>
    <module name="EmptyStatement"/>
    <module name="EqualsHashCode"/>
    <module name="MissingSwitchDefault"/>
    <module name="OneStatementPerLine"/>
    <module name="MultipleVariableDeclarations"/>
    <module name="ArrayTypeStyle"/>
    <module name="UpperEll"/>
    <module name="FinalClass"/>
    <module name="HideUtilityClassConstructor"/>
    <module name="MethodLength">
      <property name="max" value="60"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="9"/>
      <property name="ignoreOverriddenMethods" value="true"/>
      <!-- Exempts signatures kept for compatibility, such as the old constructor of a record that has grown. -->
      <property name="ignoreAnnotatedBy" value="Deprecated"/>
    </module>
    <module name="MatchXpath">
      <property name="query" value="//METHOD_CALL[(IDENT | DOT/IDENT)[matches(@text, '^(run|supply|complete)Async$')] and not(ELIST/COMMA)]"/>
      <message key="matchxpath.match" value="Pass an executor. The common pool can have a single thread, which one task can block."/>
    </module>
    <module name="MatchXpath">
      <property name="query" value="/COMPILATION_UNIT/CLASS_DEF[not(MODIFIERS/ABSTRACT) and not(IDENT[matches(@text, 'Test$|^SurvivorsCheck$')])][.//ANNOTATION/IDENT[matches(@text, '^((Parameterized|Repeated|Arch|Fuzz)?Test|TestFactory)$')]]"/>
      <message key="matchxpath.match" value="End the name of a class that has tests with Test, or no suite runs it."/>
    </module>
    <module name="TypeName"/>
    <module name="MethodName"/>
    <module name="MemberName"/>
    <module name="LocalVariableName"/>
    <module name="ConstantName"/>
    <module name="WhitespaceAround">
      <property name="allowEmptyConstructors" value="true"/>
      <property name="allowEmptyMethods" value="true"/>
      <property name="allowEmptyTypes" value="true"/>
      <property name="allowEmptyLambdas" value="true"/>
      <property name="allowEmptyCatches" value="false"/>
    </module>
    <module name="WhitespaceAfter"/>
    <module name="Indentation">
      <property name="basicOffset" value="4"/>
      <property name="caseIndent" value="4"/>
      <property name="lineWrappingIndentation" value="4"/>
      <property name="forceStrictCondition" value="false"/>
    </module>
    <module name="MissingJavadocType"/>
  </module>
</module>
