### The fields of entries. `node/wording/src/fields.rs` explains the keys.

label-about = About
label-accessibility = Accessibility
label-adoption-provider = Provider
label-ags = Area
label-answer = answer
label-asset-costs = Publisher's prices
label-audience = For
label-class = Level
label-confirmed_on = Confirmed on
label-costs = Costs
label-effort_days = Introduction
label-export_url = Former exports
label-joinable = open to other counties
label-joinable-service = service open to other counties
label-licence = Licence
label-maintenance = Maintenance
label-nodes = Nodes
label-operating_model = Operation
label-paid = Paid
label-participants = Attendance
label-privacy = Privacy
label-programme-results = { $count ->
        [one] 1 entry
       *[other] { $count } entries
    } from this programme
label-programmes = Programmes
label-provider = Provided by
label-publisher = Id
label-recommendation = Conclusion
label-requirements = Requirements
label-software = Technology
label-source = Source
label-text = Text
label-type = Type
label-url = Address
label-uses = Runs on
