<w:tbl>
<w:tblPr>
  <w:tblW w:w="{width}" w:type="dxa"/>
  <w:tblBorders><w:bottom w:val="single" w:sz="4" w:color="748097"/><w:insideH w:val="single" w:sz="4" w:color="748097"/></w:tblBorders>
  <w:tblLayout w:type="fixed"/>
  <w:tblCellMar><w:top w:w="50" w:type="dxa"/><w:left w:w="80" w:type="dxa"/><w:bottom w:w="50" w:type="dxa"/><w:right w:w="80" w:type="dxa"/></w:tblCellMar>
</w:tblPr>
<w:tblGrid>{grid}</w:tblGrid>{rows}</w:tbl>
